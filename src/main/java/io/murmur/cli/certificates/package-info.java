/// Implements `murmur certificates`, which creates a certificate authority and certificates for nodes and clients.
///
/// The entry point is [io.murmur.cli.certificates.CertificatesCommand].
@NullMarked
package io.murmur.cli.certificates;

import org.jspecify.annotations.NullMarked;
