package io.murmur.transport.tls.node;

import io.murmur.transport.tls.Flaw;
import io.murmur.transport.tls.OwnCertificate;
import io.murmur.transport.tls.TlsMode;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Checks this node's certificate in the way that other nodes will: as a server and as a client certificate, against
/// the same authorities, and for the node's host in `murmur.cluster.nodeTlsMode`.
///
/// @param nodeTlsMode the TLS mode of connections between nodes
/// @param hosts the hosts of the cluster's nodes
/// @param ownHost the host of this node, or null if it is not among them
/// @param isAlone whether this node is the only one
public record NodeCertificateCheck(
        TlsMode nodeTlsMode, NodeHosts hosts, @Nullable String ownHost, boolean isAlone)
        implements OwnCertificate.Check {

    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    /// The name that is passed as the key exchange algorithm for all TLS 1.3 handshakes.
    private static final String ANY_EXCHANGE = "UNKNOWN";

    @Override
    public List<Flaw> flawsOf(OwnCertificate certificate) {
        X509Certificate leaf = certificate.key().certificate();
        List<Flaw> flaws = new ArrayList<>();
        String problem = hosts.rejectionReason(leaf, ownHost);
        if (problem != null) {
            flaws.add(new Flaw(Flaw.Reason.HOST, effect(), describe(certificate) + " " + problem));
        }
        Flaw trustFlaw = trustFlaw(certificate);
        if (trustFlaw != null) {
            flaws.add(trustFlaw);
        }
        return flaws;
    }

    /// Returns the effect of a flaw: connections fail only if TLS is required and there are other nodes.
    private Flaw.Effect effect() {
        return nodeTlsMode == TlsMode.REQUIRED && !isAlone ? Flaw.Effect.REFUSED : Flaw.Effect.DOUBTFUL;
    }

    private static String describe(OwnCertificate certificate) {
        return certificate.files().certificate() + ": the certificate of " + certificate.key();
    }

    /// Returns why the trust manager rejects the certificate, or null if it accepts it. Skips a certificate outside
    /// its validity period, which [OwnCertificate] reports.
    private @Nullable Flaw trustFlaw(OwnCertificate certificate) {
        X509Certificate[] chain = certificate.key().chain().toArray(X509Certificate[]::new);
        X509ExtendedTrustManager authorities = certificate.authorities();
        try {
            for (X509Certificate chainCertificate : chain) {
                chainCertificate.checkValidity();
            }
        } catch (CertificateException outsideValidity) {
            return null;
        }
        // Remember which of the two checks is running, so that a failure can be explained.
        String purpose = SERVER_AUTH;
        try {
            authorities.checkServerTrusted(chain, ANY_EXCHANGE);
            if (nodeTlsMode != TlsMode.OFF) {
                purpose = CLIENT_AUTH;
                authorities.checkClientTrusted(chain, ANY_EXCHANGE);
            }
            return null;
        } catch (CertificateException refused) {
            return allowsPurpose(purpose, chain[0])
                    ? untrustedFlaw(certificate, refused)
                    : wrongPurposeFlaw(certificate);
        }
    }

    private static boolean allowsPurpose(String purpose, X509Certificate certificate) {
        try {
            boolean[] usage = certificate.getKeyUsage();
            List<String> purposes = certificate.getExtendedKeyUsage();
            // Bit 0 of the key usage is digitalSignature. A missing extension allows everything.
            return (usage == null || usage[0])
                    && (purposes == null || purposes.contains(purpose) || purposes.contains(ANY_PURPOSE));
        } catch (CertificateParsingException unreadable) {
            return true;
        }
    }

    private Flaw wrongPurposeFlaw(OwnCertificate certificate) {
        return new Flaw(
                Flaw.Reason.PURPOSE,
                effect(),
                describe(certificate) + " is not for "
                        + (nodeTlsMode == TlsMode.OFF ? "servers" : "both servers and clients")
                        + ": issue one with the key usage digitalSignature, and the extended key usages serverAuth"
                        + (nodeTlsMode == TlsMode.OFF ? "" : " and clientAuth") + ", or without any");
    }

    /// Returns the flaw of a certificate that does not chain to a trusted authority. Without TLS between nodes its
    /// effect is unknown, because clients may trust other authorities.
    private Flaw untrustedFlaw(OwnCertificate certificate, CertificateException refused) {
        X509Certificate last = certificate.key().chain().getLast();
        return new Flaw(
                Flaw.Reason.AUTHORITY,
                nodeTlsMode == TlsMode.OFF ? Flaw.Effect.UNKNOWN : effect(),
                describe(certificate) + " does not chain to "
                        + (certificate.files().authorities() == null
                                ? "the authorities of the Java runtime"
                                : certificate.files().authorities())
                        + ": add the certificate of "
                        + last.getIssuerX500Principal().getName()
                        + " there if it is your authority, or after the node's own if it is an intermediate one ("
                        + refused.getMessage() + ")");
    }
}
