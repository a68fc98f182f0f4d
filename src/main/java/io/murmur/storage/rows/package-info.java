/// Stores the checkpointed rows of a shard's Raft and Paxos groups in a separate RocksDB database. [StoredRows] is
/// the entry point.
@NullMarked
package io.murmur.storage.rows;

import org.jspecify.annotations.NullMarked;
