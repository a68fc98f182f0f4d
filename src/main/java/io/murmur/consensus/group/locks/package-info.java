/// A Raft group as a participant in transactions across groups.
///
/// [Participant] executes the steps of two-phase and three-phase commit at the leader, and [LockTable] holds the
/// locks on keys. The coordinator of a transaction is in `consensus.commit`.
@NullMarked
package io.murmur.consensus.group.locks;

import org.jspecify.annotations.NullMarked;
