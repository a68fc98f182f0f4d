/// Implements the client side of each store's protocol, with as little CPU time as possible. A codec handles one
/// request at a time and allocates no objects for it. A connection with several requests in flight has a codec for
/// each.
///
/// Start reading at [Codec]. Sources: the Redis serialization protocol; RFC 9113, RFC 7541 and gRPC over HTTP2 for
/// etcd; the CQL binary protocol for Cassandra.
@NullMarked
package io.murmur.load.codec;

import org.jspecify.annotations.NullMarked;
