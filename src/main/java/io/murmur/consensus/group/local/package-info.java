/// Reads that the replica on the client's own node answers, without a message: the reads of local sessions, and stale
/// reads. See "Local reads" in `src/docs/internals/consensus.md`.
///
/// [io.murmur.consensus.group.local.LocalReads] decides where and when a read runs, and
/// [io.murmur.consensus.group.local.LocalReplica] executes it on the committed rows.
@NullMarked
package io.murmur.consensus.group.local;

import org.jspecify.annotations.NullMarked;
