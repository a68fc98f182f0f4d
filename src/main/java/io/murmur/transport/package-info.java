/// The path of a message between nodes: `wire` encodes it, `link` carries it, and `tls` manages the certificates.
/// `redis` is the small Redis client of the commands in `bin/murmur`.
@NullMarked
package io.murmur.transport;

import org.jspecify.annotations.NullMarked;
