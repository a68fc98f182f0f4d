/// Mutual TLS between the nodes of a cluster: both sides present a certificate.
///
/// [NodeTls] creates an engine for each connection. [NodeHosts] decides which
/// certificates belong to nodes.
///
/// Pekko does not report failed connections to the engine. While TLS is optional, a node therefore probes its peer
/// for TLS on a separate connection. A proxy in front of Pekko was rejected, because any local process could bypass
/// it without a certificate.
@NullMarked
package io.murmur.transport.tls.node;

import org.jspecify.annotations.NullMarked;
