package io.murmur.node.watch;

import io.murmur.metrics.NodeMetrics;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.settings.NodeSettings;
import io.murmur.tls.CertificateState;
import io.murmur.tls.Certificates;
import io.murmur.tls.Flaw;
import io.murmur.tls.TlsMode;
import io.murmur.tls.node.NodeCertificateCheck;
import io.murmur.tls.node.NodeHosts;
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

/// Reads the certificates of a node, looks at their files while the node runs, and logs what an operator must do
/// about them: when it is found, and once a day.
public final class CertificateWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration AGAIN = Duration.ofDays(1);

    private final Certificates certificates;
    private final Duration early;
    /// When each sentence was last logged. Used by one thread at a time.
    private final Map<String, Instant> logged = new HashMap<>();
    private volatile CertificateState state;
    /// What is wrong with the certificate in use.
    private volatile List<Flaw> flaws;

    /// @param early how long before a certificate expires there is a warning
    CertificateWatch(Certificates certificates, Duration early, Instant now) {
        this.certificates = certificates;
        this.early = early;
        this.state = certificates.state(now, early);
        this.flaws = certificates.flaws(now);
    }

    /// The certificates of a node; null if it encrypts nothing.
    ///
    /// @throws IOException with a sentence for the operator if the files cannot be used
    public static @Nullable Certificates read(NodeSettings settings) throws IOException {
        return settings.tls().isOn() ? Certificates.ofNode(settings.tls().files(), check(settings)) : null;
    }

    private static NodeCertificateCheck check(NodeSettings settings) {
        return new NodeCertificateCheck(
                settings.tls().nodes(),
                new NodeHosts(settings.cluster().hosts()),
                settings.place().address().host(),
                settings.cluster().addresses().size() == 1);
    }

    /// Tries the certificates that a configuration names.
    ///
    /// @return warnings
    /// @throws BadSettings with a sentence for each reason why clients or other nodes would refuse them
    public static List<String> require(NodeSettings settings) throws BadSettings {
        Certificates certificates = readable(settings);
        if (certificates == null) {
            return List.of();
        }
        Instant now = Instant.now();
        List<Flaw> flaws = certificates.flaws(now);
        refuse(flaws.stream().filter(flaw -> flaw.effect() == Flaw.Effect.REFUSED));
        return Stream.concat(
                        doubts(flaws), certificates.state(now, settings.tls().expiryWarning()).warnings().stream())
                .toList();
    }

    /// Tries the certificates before a node starts.
    ///
    /// One that has data starts with whatever can be loaded: it takes a renewed certificate while it runs. An
    /// authority that it does not know keeps no node from starting, since others may know it.
    ///
    /// @param isNew whether the node has no data yet
    /// @throws BadSettings with a sentence for each reason why it must not start
    public static void requireForStart(NodeSettings settings, boolean isNew) throws BadSettings {
        Certificates certificates = readable(settings);
        if (certificates != null && isNew) {
            refuse(certificates.flaws(Instant.now()).stream()
                    .filter(flaw -> flaw.effect() == Flaw.Effect.REFUSED && flaw.reason() != Flaw.Reason.AUTHORITY));
        }
    }

    private static @Nullable Certificates readable(NodeSettings settings) throws BadSettings {
        try {
            return read(settings);
        } catch (IOException unusable) {
            throw new BadSettings(List.of("murmur.tls: " + unusable.getMessage()));
        }
    }

    private static void refuse(Stream<Flaw> flaws) throws BadSettings {
        List<String> problems =
                flaws.map(flaw -> "murmur.tls: " + flaw.sentence()).toList();
        if (!problems.isEmpty()) {
            throw new BadSettings(problems);
        }
    }

    private static Stream<String> doubts(List<Flaw> flaws) {
        return flaws.stream()
                .filter(flaw -> flaw.effect() == Flaw.Effect.DOUBTFUL)
                .map(Flaw::sentence);
    }

    /// Begins to look for changes, until the actor system ends.
    ///
    /// @param certificates null if the node encrypts nothing; then there is nothing to watch
    public static @Nullable CertificateWatch start(
            @Nullable Certificates certificates, Duration early, ActorSystem<?> system, NodeMetrics metrics) {
        if (certificates == null) {
            return null;
        }
        Instant now = Instant.now();
        CertificateWatch watch = new CertificateWatch(certificates, early, now);
        doubts(certificates.flaws(now)).forEach(sentence -> LOG.warn("TLS: {}", sentence));
        watch.log(now);
        metrics.bindCertificates(() -> watch.state.secondsLeft(), () -> watch.state.isRefused());
        watch.show(metrics);
        var _ = system.scheduler()
                .scheduleWithFixedDelay(
                        EVERY,
                        EVERY,
                        () -> {
                            watch.look(Instant.now());
                            watch.show(metrics);
                        },
                        system.executionContext());
        return watch;
    }

    private void show(NodeMetrics metrics) {
        metrics.showCertificateFlaws(state.reasons().stream()
                .map(reason -> reason.name().toLowerCase(Locale.ROOT))
                .toList());
    }

    /// Looks at the files.
    void look(Instant now) {
        certificates.refresh(now);
        state = certificates.state(now, early);
        flaws = certificates.flaws(now);
        log(now);
    }

    /// How the certificates were when their files were last looked at.
    public CertificateState state() {
        return state;
    }

    /// Why other nodes refuse the certificate in use; null if there is no known reason.
    ///
    /// @param nodes whether connections between nodes are encrypted
    public @Nullable String refusalByNodes(TlsMode nodes) {
        // A flaw is only doubtful for a node whose file names no others, but the cluster may have grown since.
        return flaws.stream()
                .filter(flaw ->
                        nodes == TlsMode.REQUIRED || (nodes != TlsMode.OFF && flaw.effect() == Flaw.Effect.REFUSED))
                .map(Flaw::sentence)
                .findFirst()
                .orElse(null);
    }

    private void log(Instant now) {
        CertificateState found = state;
        found.errors().stream().filter(each -> isDue(each, now)).forEach(each -> LOG.error("TLS: {}", each));
        found.warnings().stream().filter(each -> isDue(each, now)).forEach(each -> LOG.warn("TLS: {}", each));
        List<String> current = new ArrayList<>(found.errors());
        current.addAll(found.warnings());
        logged.keySet().retainAll(current);
    }

    private boolean isDue(String sentence, Instant now) {
        Instant before = logged.get(sentence);
        if (before != null && now.isBefore(before.plus(AGAIN))) {
            return false;
        }
        logged.put(sentence, now);
        return true;
    }
}
