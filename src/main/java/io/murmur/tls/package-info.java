/// TLS for client connections and for connections between nodes.
///
/// - [io.murmur.tls.Certificates] reads certificates and keys, and provides the contexts for connections. When the
///   files change, new connections use the new certificates, unless these have a new problem.
/// - An [io.murmur.tls.OwnCertificate.Check] finds the problems of a certificate, each as a [io.murmur.tls.Flaw].
/// - [io.murmur.tls.OptionalTlsEngine] lets one port accept both encrypted and plain connections.
/// - [io.murmur.tls.CertificateAuthority] issues certificates for `murmur certificates` and for tests.
@NullMarked
package io.murmur.tls;

import org.jspecify.annotations.NullMarked;
