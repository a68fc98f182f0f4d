/// Data types of Redis and their encodings, which both replication models use: the payloads of `DUMP` and `RESTORE` in
/// `rdb`, and HyperLogLog sketches in `hyperloglog`.
@NullMarked
package io.murmur.encoding;

import org.jspecify.annotations.NullMarked;
