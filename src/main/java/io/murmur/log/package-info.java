/// The log of a node: what happened in each batch of the shard, as one record of opaque bytes with one sync.
///
/// [Log] is the entry. It writes records into [Segment]s, files of fixed size that [SegmentSupply] makes ahead of
/// need and uses again. [Recovery] reads them at the start, and tells an end that was never synced from damage. Only
/// [Sector] and [SegmentList] know the format (`src/docs/formats.md`, "Log").
///
/// Invariants: nobody is told that a record is on the disk before all files that it and earlier records are in were
/// synced; after a failed write or sync nothing is written any more; damage is never taken for the end. What is not
/// here: what the bytes mean, and a lock that keeps other processes away (the data directory has one).
@NullMarked
package io.murmur.log;

import org.jspecify.annotations.NullMarked;
