package io.murmur.transport.tls;

/// Whether TLS, or a certificate of the peer, is off, optional or required.
public enum TlsMode {
    OFF,
    /// Connections are accepted both with and without it, so that a running cluster can switch between off and
    /// required.
    OPTIONAL,
    REQUIRED
}
