/// TLS for client connections and for connections between nodes.
///
/// - [Certificates] reads certificates and keys, and provides the contexts for connections. When the
///   files change, new connections use the new certificates, unless these have a new problem.
/// - An [OwnCertificate.Check] finds the problems of a certificate, each as a [Flaw].
/// - [io.murmur.transport.tls.OptionalTlsEngine] lets one port accept both encrypted and plain connections.
/// - [io.murmur.transport.tls.CertificateAuthority] issues certificates for `murmur certificates` and for tests.
@NullMarked
package io.murmur.transport.tls;

import org.jspecify.annotations.NullMarked;
