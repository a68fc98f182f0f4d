/// The rows of a group that are in memory.
///
/// [RecentRows] is the entry class: the rows of one group, in front of RocksDB. It keeps changed and recently used rows
/// in the shard's [RowCache], a write-back cache outside the heap.
@NullMarked
package io.murmur.shard.rows;

import org.jspecify.annotations.NullMarked;
