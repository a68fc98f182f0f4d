package io.murmur.transport.tls.node;

import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.OptionalTlsEngine;
import io.murmur.transport.tls.TlsMode;
import io.murmur.transport.tls.node.RefusalLog.Reason;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Creates the TLS engines for connections between nodes. Thread-safe.
///
/// Each connection gets its own context. New certificates therefore apply at once, and no session is resumed. A
/// resumed session would let the peer skip presenting its certificate.
public final class NodeTls {

    private final boolean isRequired;
    private final NodeHosts hosts;
    private final Certificates certificates;
    private final RefusalLog refusals = new RefusalLog();

    public NodeTls(boolean isRequired, NodeHosts hosts, Certificates certificates) {
        this.isRequired = isRequired;
        this.hosts = hosts;
        this.certificates = certificates;
    }

    /// Returns an instance for the given mode, or null if connections between nodes are not encrypted.
    ///
    /// @param hosts the hosts of the cluster's nodes
    /// @param certificates the node's certificates, or null if it does not use TLS
    public static @Nullable NodeTls of(TlsMode mode, List<String> hosts, @Nullable Certificates certificates) {
        return mode == TlsMode.OFF || certificates == null
                ? null
                : new NodeTls(mode == TlsMode.REQUIRED, new NodeHosts(hosts), certificates);
    }

    /// Replaces the hosts whose certificates are accepted.
    public void setTrustedHosts(List<String> newHosts) {
        hosts.replace(newHosts);
    }

    /// Runs `listener` whenever a peer is rejected whose certificate is valid, but names no host of this cluster.
    public void onUnknownHost(Runnable listener) {
        hosts.onUnknownHost(listener);
    }

    /// Returns whether connections without TLS are rejected.
    public boolean isRequired() {
        return isRequired;
    }

    /// Creates an engine for an encrypted incoming connection.
    ///
    /// @param connection describes the connection's source or port, for log messages
    public SSLEngine incomingEngine(String connection) {
        return OptionalTlsEngine.encrypted(serverEngine(), cause -> logFailure(connection, cause));
    }

    /// Creates an engine for an incoming connection, which may be plain unless TLS is required.
    public SSLEngine incomingEngineAllowingPlain(String connection) {
        return isRequired ? incomingEngine(connection) : OptionalTlsEngine.server(serverEngine());
    }

    private SSLEngine serverEngine() {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(false);
        if (isRequired) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(true);
        }
        return engine;
    }

    /// Creates an engine for an encrypted connection to another node.
    public SSLEngine outgoingEngine(String host, int port) {
        return OptionalTlsEngine.encrypted(
                clientEngine(host, port), cause -> logFailure("to " + host + ":" + port, cause));
    }

    /// Creates an engine for a plain connection to a node that does not use TLS.
    public SSLEngine plainOutgoingEngine(String host, int port) {
        return OptionalTlsEngine.plain(clientEngine(host, port));
    }

    private SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = context().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        return engine;
    }

    private SSLContext context() {
        return certificates.context(authorities -> new NodeTrust(authorities, hosts, refusals, isRequired));
    }

    private void logFailure(String connection, SSLException cause) {
        // NodeTrust has logged why it refused a certificate.
        if (Stream.<Throwable>iterate(cause, Objects::nonNull, Throwable::getCause)
                .noneMatch(CertificateException.class::isInstance)) {
            refusals.add(
                    Reason.HANDSHAKE,
                    "A connection " + connection
                            + " has failed: both nodes need murmur.tls.nodes, and a certificate that chains to"
                            + " murmur.tls.authorities of the other. The other node's log may say more. Cause: "
                            + cause.getMessage());
        }
    }

    /// Returns the number of rejected connections for each reason.
    public Map<String, LongSupplier> refusalCounters() {
        return refusals.counters();
    }
}
