package io.murmur.transport.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;

/// The loaded certificate of this process, together with the authorities that were loaded with it.
///
/// @param files the paths from which they were loaded
/// @param authorities the trust manager for these authorities
public record OwnCertificate(TlsFiles files, OwnKey key, X509ExtendedTrustManager authorities) {

    /// Finds the problems of a certificate, apart from its validity period.
    public interface Check {

        /// Finds no problems. Used by clients, whose certificates the server checks.
        Check NONE = _ -> List.of();

        List<Flaw> flawsOf(OwnCertificate certificate);
    }

    /// Returns all problems that this certificate has at the time `now`.
    List<Flaw> flaws(Check check, Instant now) {
        List<Flaw> flaws = new ArrayList<>();
        for (X509Certificate chainCertificate : key.chain()) {
            String messagePrefix = files.certificate() + ": the certificate of "
                    + chainCertificate.getSubjectX500Principal().getName();
            if (now.isAfter(chainCertificate.getNotAfter().toInstant())) {
                flaws.add(new Flaw(
                        Flaw.Reason.EXPIRED,
                        Flaw.Effect.REFUSED,
                        messagePrefix + " expired at "
                                + chainCertificate.getNotAfter().toInstant() + "; replace the file with a new one"));
            } else if (now.isBefore(chainCertificate.getNotBefore().toInstant())) {
                flaws.add(new Flaw(
                        Flaw.Reason.EARLY,
                        Flaw.Effect.REFUSED,
                        messagePrefix + " is not valid before "
                                + chainCertificate.getNotBefore().toInstant()
                                + "; is the clock of this machine right?"));
            }
        }
        flaws.addAll(check.flawsOf(this));
        return flaws;
    }
}
