package io.murmur.tls.node;

import io.murmur.tls.Flaw;
import io.murmur.tls.OwnCertificate;
import io.murmur.tls.TlsMode;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Checks this node's certificate in the way that other nodes will: as a server and as a client certificate, against
/// the same authorities, and for the node's host in `murmur.cluster.nodes`.
///
/// @param nodes the TLS mode of connections between nodes
/// @param hosts the hosts of the cluster's nodes
/// @param own the host of this node, or null if it is not among them
/// @param isAlone whether this node is the only one
public record NodeCertificateCheck(
        TlsMode nodes, NodeHosts hosts, @Nullable String own, boolean isAlone) implements OwnCertificate.Check {

    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final String FOR_SERVERS = "1.3.6.1.5.5.7.3.1";
    private static final String FOR_CLIENTS = "1.3.6.1.5.5.7.3.2";
    /// The name that is passed as the key exchange algorithm for all TLS 1.3 handshakes.
    private static final String ANY_EXCHANGE = "UNKNOWN";

    @Override
    public List<Flaw> flawsOf(OwnCertificate certificate) {
        X509Certificate first = certificate.key().certificate();
        List<Flaw> flaws = new ArrayList<>();
        String problem = hosts.rejectionReason(first, own);
        if (problem != null) {
            flaws.add(new Flaw(Flaw.Reason.HOST, effect(), name(certificate) + " " + problem));
        }
        Flaw refusal = refusal(certificate);
        if (refusal != null) {
            flaws.add(refusal);
        }
        return flaws;
    }

    /// Returns the effect of a flaw: connections fail only if TLS is required and there are other nodes.
    private Flaw.Effect effect() {
        return nodes == TlsMode.REQUIRED && !isAlone ? Flaw.Effect.REFUSED : Flaw.Effect.DOUBTFUL;
    }

    private static String name(OwnCertificate certificate) {
        return certificate.files().certificate() + ": the certificate of " + certificate.key();
    }

    /// Returns why the trust manager rejects the certificate, or null if it accepts it. Skips a certificate outside
    /// its validity period, which [OwnCertificate] reports.
    private @Nullable Flaw refusal(OwnCertificate certificate) {
        X509Certificate[] chain = certificate.key().chain().toArray(X509Certificate[]::new);
        X509ExtendedTrustManager authorities = certificate.authorities();
        try {
            for (X509Certificate each : chain) {
                each.checkValidity();
            }
        } catch (CertificateException notNow) {
            return null;
        }
        // Remember which of the two checks is running, so that a failure can be explained.
        String purpose = FOR_SERVERS;
        try {
            authorities.checkServerTrusted(chain, ANY_EXCHANGE);
            if (nodes != TlsMode.OFF) {
                purpose = FOR_CLIENTS;
                authorities.checkClientTrusted(chain, ANY_EXCHANGE);
            }
            return null;
        } catch (CertificateException refused) {
            return isFor(purpose, chain[0]) ? untrusted(certificate, refused) : wrongPurpose(certificate);
        }
    }

    private static boolean isFor(String purpose, X509Certificate certificate) {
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

    private Flaw wrongPurpose(OwnCertificate certificate) {
        return new Flaw(
                Flaw.Reason.PURPOSE,
                effect(),
                name(certificate) + " is not for " + (nodes == TlsMode.OFF ? "servers" : "both servers and clients")
                        + ": issue one with the key usage digitalSignature, and the extended key usages serverAuth"
                        + (nodes == TlsMode.OFF ? "" : " and clientAuth") + ", or without any");
    }

    /// Returns the flaw of a certificate that does not chain to a trusted authority. Without TLS between nodes its
    /// effect is unknown, because clients may trust other authorities.
    private Flaw untrusted(OwnCertificate certificate, CertificateException refused) {
        X509Certificate last = certificate.key().chain().getLast();
        return new Flaw(
                Flaw.Reason.AUTHORITY,
                nodes == TlsMode.OFF ? Flaw.Effect.UNKNOWN : effect(),
                name(certificate) + " does not chain to "
                        + (certificate.files().authorities() == null
                                ? "the authorities of the Java runtime"
                                : certificate.files().authorities())
                        + ": add the certificate of "
                        + last.getIssuerX500Principal().getName()
                        + " there if it is your authority, or after the node's own if it is an intermediate one ("
                        + refused.getMessage() + ")");
    }
}
