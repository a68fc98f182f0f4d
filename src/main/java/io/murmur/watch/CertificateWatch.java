package io.murmur.watch;

import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.metrics.NodeMetrics;
import io.murmur.transport.tls.CertificateState;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.Flaw;
import io.murmur.transport.tls.TlsMode;
import io.murmur.transport.tls.node.NodeCertificateCheck;
import io.murmur.transport.tls.node.NodeHosts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the certificates of a node, and checks their files periodically while the node runs. A problem that needs an
/// operator's action is logged when it is found, and then once a day.
public final class CertificateWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LOG_INTERVAL = Duration.ofDays(1);

    private final Certificates certificates;
    private final Duration expiryWarning;
    /// The time at which each message was last logged. Used by one thread at a time.
    private final Map<String, Instant> lastLogged = new HashMap<>();
    private volatile CertificateState state;
    /// The problems of the certificate that is in use.
    private volatile List<Flaw> flaws;

    /// @param expiryWarning how long before a certificate expires the warnings begin
    CertificateWatch(Certificates certificates, Duration expiryWarning, Instant now) {
        this.certificates = certificates;
        this.expiryWarning = expiryWarning;
        this.state = certificates.state(now, expiryWarning);
        this.flaws = certificates.flaws(now);
    }

    /// Reads the certificates of a node. Returns null if the node does not use TLS.
    ///
    /// @throws IOException with a message for the operator if the files cannot be used
    public static @Nullable Certificates read(NodeSettings settings) throws IOException {
        return settings.tls().isOn()
                ? Certificates.readForNode(settings.tls().files(), certificateCheckOf(settings))
                : null;
    }

    private static NodeCertificateCheck certificateCheckOf(NodeSettings settings) {
        return new NodeCertificateCheck(
                settings.tls().nodes(),
                new NodeHosts(settings.cluster().hosts()),
                settings.place().address().host(),
                settings.cluster().addresses().size() == 1);
    }

    /// Validates the certificates that a configuration names.
    ///
    /// @return the warnings about the certificates
    /// @throws BadSettings with a message for each reason why clients or other nodes would refuse the certificates
    public static List<String> validate(NodeSettings settings) throws BadSettings {
        Certificates certificates = readOrReject(settings);
        if (certificates == null) {
            return List.of();
        }
        Instant now = Instant.now();
        List<Flaw> flaws = certificates.flaws(now);
        throwIfAny(flaws.stream().filter(flaw -> flaw.effect() == Flaw.Effect.REFUSED));
        return Stream.concat(
                        warningsOf(flaws),
                        certificates.state(now, settings.tls().expiryWarning()).warnings().stream())
                .toList();
    }

    /// Validates the certificates before a node starts.
    ///
    /// A node that has data starts with any certificate that can be loaded, because it picks up a renewed
    /// certificate while it runs. An unknown authority never prevents a start, because other nodes may know that
    /// authority.
    ///
    /// @param isNew whether the node has no data yet
    /// @throws BadSettings with a message for each reason why the node must not start
    public static void validateForStart(NodeSettings settings, boolean isNew) throws BadSettings {
        Certificates certificates = readOrReject(settings);
        if (certificates != null && isNew) {
            throwIfAny(certificates.flaws(Instant.now()).stream()
                    .filter(flaw -> flaw.effect() == Flaw.Effect.REFUSED && flaw.reason() != Flaw.Reason.AUTHORITY));
        }
    }

    private static @Nullable Certificates readOrReject(NodeSettings settings) throws BadSettings {
        try {
            return read(settings);
        } catch (IOException unusable) {
            throw new BadSettings(List.of("murmur.tls: " + unusable.getMessage()));
        }
    }

    private static void throwIfAny(Stream<Flaw> flaws) throws BadSettings {
        List<String> problems =
                flaws.map(flaw -> "murmur.tls: " + flaw.message()).toList();
        if (!problems.isEmpty()) {
            throw new BadSettings(problems);
        }
    }

    private static Stream<String> warningsOf(List<Flaw> flaws) {
        return flaws.stream()
                .filter(flaw -> flaw.effect() == Flaw.Effect.DOUBTFUL)
                .map(Flaw::message);
    }

    /// Starts to check the files for changes until the actor system stops.
    ///
    /// @param certificates null if the node does not use TLS. This method then returns null.
    public static @Nullable CertificateWatch start(
            @Nullable Certificates certificates, Duration expiryWarning, ActorSystem<?> system, NodeMetrics metrics) {
        if (certificates == null) {
            return null;
        }
        Instant now = Instant.now();
        CertificateWatch watch = new CertificateWatch(certificates, expiryWarning, now);
        warningsOf(certificates.flaws(now)).forEach(message -> LOG.warn("TLS: {}", message));
        watch.logDueProblems(now);
        metrics.bindCertificates(() -> watch.state.secondsLeft(), () -> watch.state.isRefused());
        watch.updateMetrics(metrics);
        var _ = system.scheduler()
                .scheduleWithFixedDelay(
                        CHECK_INTERVAL,
                        CHECK_INTERVAL,
                        () -> {
                            watch.checkFiles(Instant.now());
                            watch.updateMetrics(metrics);
                        },
                        system.executionContext());
        return watch;
    }

    private void updateMetrics(NodeMetrics metrics) {
        metrics.setCertificateFlaws(state.reasons().stream()
                .map(reason -> reason.name().toLowerCase(Locale.ROOT))
                .toList());
    }

    /// Reloads the files if they have changed, and logs the problems that are due.
    void checkFiles(Instant now) {
        certificates.refresh(now);
        state = certificates.state(now, expiryWarning);
        flaws = certificates.flaws(now);
        logDueProblems(now);
    }

    /// Returns the state of the certificates at the last check of their files.
    public CertificateState state() {
        return state;
    }

    /// Returns why other nodes refuse the certificate that is in use, or null if no reason is known.
    ///
    /// @param nodes whether connections between nodes are encrypted
    public @Nullable String refusalByNodes(TlsMode nodes) {
        // A flaw counts only as doubtful if the configuration lists no other nodes. But the cluster may have grown
        // since, so with required TLS every flaw is a reason.
        return flaws.stream()
                .filter(flaw ->
                        nodes == TlsMode.REQUIRED || (nodes != TlsMode.OFF && flaw.effect() == Flaw.Effect.REFUSED))
                .map(Flaw::message)
                .findFirst()
                .orElse(null);
    }

    private void logDueProblems(Instant now) {
        CertificateState currentState = state;
        currentState.errors().stream()
                .filter(problem -> isDue(problem, now))
                .forEach(problem -> LOG.error("TLS: {}", problem));
        currentState.warnings().stream()
                .filter(problem -> isDue(problem, now))
                .forEach(problem -> LOG.warn("TLS: {}", problem));
        List<String> currentMessages = new ArrayList<>(currentState.errors());
        currentMessages.addAll(currentState.warnings());
        // Forget solved problems, so that they are logged at once if they return.
        lastLogged.keySet().retainAll(currentMessages);
    }

    private boolean isDue(String message, Instant now) {
        Instant lastTime = lastLogged.get(message);
        if (lastTime != null && now.isBefore(lastTime.plus(LOG_INTERVAL))) {
            return false;
        }
        lastLogged.put(message, now);
        return true;
    }
}
