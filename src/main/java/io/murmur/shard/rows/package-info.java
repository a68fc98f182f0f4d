/// The rows of a group that are in memory.
///
/// [RecentRows] holds the rows that have changed since the last checkpoint, in front of RocksDB. [RowCache] keeps
/// unchanged rows that were used recently.
@NullMarked
package io.murmur.shard.rows;

import org.jspecify.annotations.NullMarked;
