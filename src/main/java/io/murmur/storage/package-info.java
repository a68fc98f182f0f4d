/// The data directory of a node: an identity file, a RocksDB database, and the single thread that writes to the
/// database. [DataDirectory] is the entry point. It opens a directory, or reports why the directory cannot be used.
///
/// All changes of the data go through [Committer]. It combines the queued requests into one write and
/// syncs once (group commit without a timer). A journal record and the rows that it changes are in the same write. So
/// the rows always match the journal, and truncating the journal is always safe. A write goes to a log first, and to
/// RocksDB at the next checkpoint ([io.murmur.storage.tables.Tables]).
///
/// Invariants:
///
/// - A write is reported as durable only after its sync has returned.
/// - A failed write is never retried.
/// - A gap in the log before synced data is never ignored.
///
/// The contents of rows are defined in `leaderless.replica.event` and `leaderless.value`. The persistent actors are
/// in `actor.replica`.
@NullMarked
package io.murmur.storage;

import org.jspecify.annotations.NullMarked;
