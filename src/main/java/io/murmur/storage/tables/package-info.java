/// The write path of the leaderless database: a log, a write-back cache, and checkpoints
/// (`src/docs/internals/storage.md`, "Checkpoints").
///
/// [Tables] is the entry point. It appends each batch to the [BatchLog], and then applies it to the [WriteBackCache].
/// The changes since the last checkpoint are a [Generation]. A [Checkpoint] writes one generation to RocksDB, after
/// which its records are released, and its objects stay in memory as the [ObjectCache].
/// After a crash, [Replay] restores the changes from the log.
///
/// Invariants:
///
/// - A change is in the log and in the cache until a checkpoint has made it durable in RocksDB.
/// - RocksDB gets only changes that are synced in the log.
/// - A batch names the rows that it puts or deletes, so replaying it onto a half-written checkpoint is harmless.
///
/// This package does not interpret the values of rows.
@NullMarked
package io.murmur.storage.tables;

import org.jspecify.annotations.NullMarked;
