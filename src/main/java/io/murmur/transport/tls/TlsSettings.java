package io.murmur.transport.tls;

import java.time.Duration;

/// The TLS settings, from `murmur.tls` in the configuration.
///
/// @param clients the mode for Redis and HTTP connections
/// @param clientCertificates whether these clients must, may or need not present a certificate
/// @param nodes the mode for connections between nodes, on which both sides present a certificate
/// @param expiryWarning how long before a certificate expires the node starts to warn
public record TlsSettings(
        TlsFiles files, TlsMode clients, TlsMode clientCertificates, TlsMode nodes, Duration expiryWarning) {

    /// The settings that turn off all encryption.
    public static final TlsSettings OFF =
            new TlsSettings(TlsFiles.NONE, TlsMode.OFF, TlsMode.OFF, TlsMode.OFF, Duration.ofDays(30));

    /// Returns whether any connection may be encrypted.
    public boolean isOn() {
        return clients != TlsMode.OFF || nodes != TlsMode.OFF;
    }
}
