/// The protocols of the stores, encoded with as little CPU time as possible. A codec handles one request at a
/// time and creates no objects for it. A connection with several requests under way has a codec for each.
///
/// Sources: the Redis serialization protocol; RFC 9113, RFC 7541 and gRPC over HTTP2 for etcd; the CQL
/// binary protocol for Cassandra. Entry: [Codec].
@NullMarked
package io.murmur.load.codec;

import org.jspecify.annotations.NullMarked;
