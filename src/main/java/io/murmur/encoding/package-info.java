/// Contains the Redis data types and encodings that both replication models use. `rdb` has the payloads of `DUMP` and
/// `RESTORE`, and `hyperloglog` has HyperLogLog sketches.
@NullMarked
package io.murmur.encoding;

import org.jspecify.annotations.NullMarked;
