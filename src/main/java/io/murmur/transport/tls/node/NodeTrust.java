package io.murmur.transport.tls.node;

import io.murmur.transport.tls.node.RefusalLog.Reason;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// The trust manager for connections between nodes. It accepts a certificate that is signed by a trusted authority,
/// is currently valid, and names a host of the cluster.
final class NodeTrust extends X509ExtendedTrustManager {

    private final X509ExtendedTrustManager authorities;
    private final NodeHosts hosts;
    private final RefusalLog refusals;
    private final boolean isRequired;

    /// @param isRequired whether TLS is required. If not, an unacceptable certificate is only logged, because the
    ///     peer could also connect without TLS
    NodeTrust(X509ExtendedTrustManager authorities, NodeHosts hosts, RefusalLog refusals, boolean isRequired) {
        this.authorities = authorities;
        this.hosts = hosts;
        this.refusals = refusals;
        this.isRequired = isRequired;
    }

    /// A call of the authorities' trust manager, which throws if it rejects the certificate.
    private interface Check {
        void run() throws CertificateException;
    }

    private void check(X509Certificate[] chain, @Nullable String dialedHost, Check authorityCheck)
            throws CertificateException {
        String rejectionReason = rejectionReason(chain[0], dialedHost, authorityCheck);
        if (rejectionReason == null) {
            return;
        }
        String message =
                "The certificate of " + chain[0].getSubjectX500Principal().getName()
                        + (dialedHost == null ? "" : " at " + dialedHost) + " " + rejectionReason
                        + (isRequired ? "" : ". With murmur.tls.nodes = required it will be refused");
        refusals.add(Reason.CERTIFICATE, message);
        if (isRequired) {
            throw new CertificateException(message);
        }
    }

    private @Nullable String rejectionReason(
            X509Certificate certificate, @Nullable String dialedHost, Check authorityCheck) {
        try {
            certificate.checkValidity();
            authorityCheck.run();
        } catch (CertificateExpiredException expired) {
            return "expired at " + certificate.getNotAfter().toInstant() + ": issue a new one for that node";
        } catch (CertificateNotYetValidException early) {
            return "is not valid before " + certificate.getNotBefore().toInstant() + ": compare the clocks";
        } catch (CertificateException untrusted) {
            return "does not chain to murmur.tls.authorities of this node: issue one that does, for"
                    + " servers and clients ("
                    + untrusted.getMessage() + ")";
        }
        String rejectionReason = hosts.rejectionReason(certificate, dialedHost);
        // The certificate of this incoming connection is valid but names no known host, so the peer may be a new
        // node.
        if (rejectionReason != null && dialedHost == null && isRequired) {
            hosts.reportRejected(certificate);
        }
        return rejectionReason;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, null, () -> authorities.checkClientTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, engine.getPeerHost(), () -> authorities.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, null, () -> authorities.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, null, () -> authorities.checkServerTrusted(chain, authType));
    }

    /// Returns no issuers. Given a list, a peer would withhold a certificate from another authority, and the log
    /// could not name its owner.
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
