package io.murmur.transport.tls;

import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// The TLS configuration of a server for its client connections.
///
/// @param mode whether TLS is optional or required; never off
/// @param clientCertificates whether clients must, may or need not present a certificate
public record ServerTls(TlsMode mode, TlsMode clientCertificates, Certificates certificates) {

    public ServerTls {
        if (mode == TlsMode.OFF) {
            throw new IllegalArgumentException("a server without TLS has no settings for it");
        }
    }

    /// Returns the configuration for client connections, or null if they are not encrypted.
    ///
    /// @param certificates the node's certificates, or null if it does not use TLS
    public static @Nullable ServerTls forClients(TlsSettings settings, @Nullable Certificates certificates) {
        return certificates == null || settings.clients() == TlsMode.OFF
                ? null
                : new ServerTls(settings.clients(), settings.clientCertificates(), certificates);
    }

    /// Creates an engine for a new connection that must be encrypted.
    public SSLEngine tlsEngine() {
        return certificates.serverEngine(clientCertificates);
    }

    /// Creates an engine for a new connection. It also accepts a plain connection if TLS is optional.
    public SSLEngine engine() {
        return mode == TlsMode.OPTIONAL ? OptionalTlsEngine.server(tlsEngine()) : tlsEngine();
    }
}
