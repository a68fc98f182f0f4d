/// A write-ahead log of opaque records. A node has one for its shard, and one for its leaderless database.
///
/// [Log] is the entry point. It writes records into [Segment]s, which are files of fixed size that [SegmentSupply]
/// prepares in advance and reuses. [Recovery] reads them at startup, and distinguishes an unsynced end from damage.
/// The file format is in [Sector], [Segment] and [SegmentList] (`src/main/java/io/murmur/storage/FORMATS.md`, "Log").
///
/// The kernel writes whole pages, so small records cost log space but no disk time. The last page of a record is padded
/// with zeros, because Linux would read an uncached page before changing part of it.
///
/// Invariants:
///
/// - A record is reported as durable only after all files that hold it or earlier records have been synced.
/// - After a failed write or sync, nothing more is written.
/// - Damage is never mistaken for the end of the log.
///
/// This package does not interpret records. It also does not lock its files, because the data directory has a lock.
@NullMarked
package io.murmur.storage.log;

import org.jspecify.annotations.NullMarked;
