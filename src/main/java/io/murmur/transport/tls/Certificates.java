package io.murmur.transport.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the certificate and key of this process and the authorities that it trusts, and reloads them when their
/// files change. Thread-safe.
///
/// [#refresh] rereads the files. New certificates apply to new connections, unless they have a [Flaw] that the
/// current ones do not have. In that case the current certificates stay in use. An expired certificate is replaced by
/// any certificate that is within its validity period.
public final class Certificates {

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private final TlsFiles files;
    private final OwnCertificate.Check check;
    private volatile LoadedFiles loaded;
    /// The reasons why the current contents of the files were rejected. Empty if they are in use.
    private volatile List<Flaw> rejectedFlaws = List.of();

    private Certificates(TlsFiles files, OwnCertificate.Check check) throws IOException {
        this.files = files;
        this.check = check;
        this.loaded = LoadedFiles.parse(LoadedFiles.RawContents.read(files));
    }

    /// Reads the files of a client process.
    ///
    /// @throws IOException if the files cannot be used, with a message for the operator
    public static Certificates read(TlsFiles files) throws IOException {
        Certificates certificates = new Certificates(files, OwnCertificate.Check.NONE);
        List<Flaw> flaws = certificates.flaws(Instant.now());
        if (!flaws.isEmpty()) {
            throw new IOException(flaws.getFirst().message());
        }
        return certificates;
    }

    /// Reads the files of a node. Also loads a certificate that peers would reject; see [#flaws].
    ///
    /// @throws IOException if the files cannot be used at all, with a message for the operator
    public static Certificates readForNode(TlsFiles files, OwnCertificate.Check check) throws IOException {
        return new Certificates(files, check);
    }

    /// Reads the files that a client on the node's machine needs. Returns null if the node does not use TLS for
    /// clients.
    ///
    /// @throws IOException if the files cannot be used, with a message for the operator
    public static @Nullable Certificates readForLocalClient(TlsSettings node) throws IOException {
        if (node.clients() == TlsMode.OFF) {
            return null;
        }
        TlsFiles files = node.files();
        // Read the private key only if it is needed, because the user who runs the command may lack permission.
        return read(
                node.clientCertificates() == TlsMode.REQUIRED ? files : new TlsFiles(null, null, files.authorities()));
    }

    /// Returns the context for new incoming and outgoing connections. Callers must not cache it, because the files
    /// may change.
    public SSLContext context() {
        return loaded.context();
    }

    /// Creates a separate context with additional checks of the peer's certificate.
    ///
    /// @param checks wraps the trust manager of the authorities to add these checks
    public SSLContext context(UnaryOperator<X509ExtendedTrustManager> checks) {
        LoadedFiles now = loaded;
        try {
            return LoadedFiles.createContext(now.keys(), checks.apply(now.trust()));
        } catch (GeneralSecurityException unusable) {
            throw new IllegalStateException("these certificates were already used to create a TLS context", unusable);
        }
    }

    /// Creates an engine for an incoming client connection.
    ///
    /// @param clientCertificates whether the client must, may or need not present a certificate. A presented
    ///     certificate must be signed by a trusted authority
    public SSLEngine serverEngine(TlsMode clientCertificates) {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(false);
        switch (clientCertificates) {
            case OFF -> engine.setNeedClientAuth(false);
            case OPTIONAL -> engine.setWantClientAuth(true);
            case REQUIRED -> engine.setNeedClientAuth(true);
        }
        return engine;
    }

    /// Returns the problems of the certificate in use.
    public List<Flaw> flaws(Instant now) {
        return flawsOf(loaded, now);
    }

    private List<Flaw> flawsOf(LoadedFiles current, Instant now) {
        return current.ownKey() == null
                ? List.of()
                : new OwnCertificate(files, current.ownKey(), current.trust()).flaws(check, now);
    }

    /// Rereads the files. Uses changed files unless they introduce a new problem.
    public void refresh(Instant now) {
        try {
            LoadedFiles.RawContents texts = LoadedFiles.RawContents.read(files);
            if (texts.equals(loaded.rawContents())) {
                rejectedFlaws = List.of();
                return;
            }
            LoadedFiles changed = LoadedFiles.parse(texts);
            rejectedFlaws = newFlawsIn(changed, now);
            if (rejectedFlaws.isEmpty()) {
                activate(changed);
            }
        } catch (IOException failure) {
            rejectedFlaws =
                    List.of(new Flaw(Flaw.Reason.FILES, Flaw.Effect.REFUSED, String.valueOf(failure.getMessage())));
        }
    }

    /// Returns the problems that the changed files have and the files in use do not have.
    private List<Flaw> newFlawsIn(LoadedFiles changed, Instant now) {
        List<Flaw> previous = flaws(now);
        List<Flaw> newFlaws = flawsOf(changed, now);
        Set<Flaw.Reason> oldReasons = reasonsOf(previous);
        Set<Flaw.Reason> newReasons = reasonsOf(newFlaws);
        if (oldReasons.contains(Flaw.Reason.EXPIRED)
                && !newReasons.contains(Flaw.Reason.EXPIRED)
                && !newReasons.contains(Flaw.Reason.EARLY)) {
            return List.of();
        }
        // A dropped intermediate certificate is a new problem, even if the old chain was untrusted too.
        if (lacksIntermediate(changed.ownKey(), loaded.ownKey())) {
            oldReasons.remove(Flaw.Reason.AUTHORITY);
        }
        return newFlaws.stream()
                .filter(flaw -> !oldReasons.contains(flaw.reason()))
                .toList();
    }

    /// Returns whether the new chain lacks an intermediate certificate that the old chain had. This check also
    /// works if the authority that clients trust is unknown to this node.
    private static boolean lacksIntermediate(@Nullable OwnKey changed, @Nullable OwnKey previous) {
        if (changed == null || previous == null) {
            return false;
        }
        var issuer = changed.chain().getLast().getIssuerX500Principal();
        return previous.chain().stream()
                .skip(1)
                .anyMatch(certificate -> certificate.getSubjectX500Principal().equals(issuer)
                        && !certificate.getIssuerX500Principal().equals(issuer));
    }

    private void activate(LoadedFiles changed) {
        loaded = changed;
        OwnKey ownKey = changed.ownKey();
        LOG.info(
                "New connections use the new certificates. The certificate of this process expires at {}",
                ownKey == null ? "no time: there is none" : earliestExpiry(ownKey.chain().stream()));
    }

    /// Returns the status of the certificates.
    ///
    /// @param warningPeriod how long before expiry a certificate causes a warning
    public CertificateState state(Instant now, Duration warningPeriod) {
        List<Flaw> allFlaws = new ArrayList<>(rejectedFlaws);
        flaws(now).stream().filter(flaw -> flaw.effect() == Flaw.Effect.REFUSED).forEach(allFlaws::add);
        List<String> errors = new ArrayList<>();
        if (!rejectedFlaws.isEmpty()) {
            errors.add("new certificates are not used, the previous ones stay in use: "
                    + String.join(
                            "; ", rejectedFlaws.stream().map(Flaw::message).toList()));
        }
        // The flaws of the rejected files come first in the list, and were reported together above.
        allFlaws.stream().skip(rejectedFlaws.size()).map(Flaw::message).forEach(errors::add);
        return new CertificateState(
                secondsLeft(now),
                !rejectedFlaws.isEmpty(),
                reasonsOf(allFlaws),
                errors,
                expiryWarnings(now, now.plus(warningPeriod)));
    }

    private List<String> expiryWarnings(Instant now, Instant until) {
        List<String> messages = new ArrayList<>();
        OwnKey ownKey = loaded.ownKey();
        if (ownKey != null) {
            ownKey.chain().stream()
                    .filter(certificate -> certificate.getNotAfter().toInstant().isAfter(now))
                    .filter(certificate -> certificate.getNotAfter().toInstant().isBefore(until))
                    .map(certificate -> files.certificate() + ": the certificate of " + describeExpiry(certificate, now)
                            + "; replace the file before it expires; no restart is needed")
                    .forEach(messages::add);
        }
        loaded.authorities().stream()
                .filter(certificate -> certificate.getNotAfter().toInstant().isBefore(until))
                .map(certificate -> files.authorities() + ": the authority " + describeExpiry(certificate, now)
                        + "; after that, clients reject the certificates that it signed")
                .forEach(messages::add);
        return messages;
    }

    private static String describeExpiry(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        return certificate.getSubjectX500Principal().getName()
                + (end.isBefore(now) ? " expired at " : " expires at ")
                + end;
    }

    private double secondsLeft(Instant now) {
        LoadedFiles current = loaded;
        OwnKey ownKey = current.ownKey();
        if (ownKey == null) {
            return Double.NaN;
        }
        Instant end = earliestExpiry(ownKey.chain().stream());
        var issuer = ownKey.chain().getLast().getIssuerX500Principal();
        // If an authority was renewed under the same name, its latest expiry counts.
        Instant authorityEnd = current.authorities().stream()
                .filter(authority -> authority.getSubjectX500Principal().equals(issuer))
                .map(authority -> authority.getNotAfter().toInstant())
                .max(Instant::compareTo)
                .orElse(end);
        return Duration.between(now, end.isBefore(authorityEnd) ? end : authorityEnd)
                .toSeconds();
    }

    private static Instant earliestExpiry(Stream<X509Certificate> certificates) {
        return certificates
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    private static Set<Flaw.Reason> reasonsOf(List<Flaw> flaws) {
        Set<Flaw.Reason> reasons = EnumSet.noneOf(Flaw.Reason.class);
        flaws.forEach(flaw -> reasons.add(flaw.reason()));
        return reasons;
    }
}
