/// Carries out what the replicas of `raft` groups decide, on one thread for many of them.
///
/// Entry class: [Shard]. All that arrives together is one turn: one message to each peer, one record in the log, one
/// sync. Rows that have changed stay in memory and go to RocksDB in the background; a start reads what is there and
/// replays the log behind it.
///
/// Invariants: nothing here decides what is committed or answered; what the log or RocksDB cannot write ends the node.
@NullMarked
package io.murmur.shard;

import org.jspecify.annotations.NullMarked;
