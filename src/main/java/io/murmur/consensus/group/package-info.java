/// The replicated state machine of a `raft` namespace: executes Redis commands on the keys of one Raft group, on top
/// of the log in [io.murmur.consensus.raft]. `src/docs/internals/consensus.md` explains the design.
///
/// To follow a `SET`, read these classes in order:
///
/// 1. `GroupCaller`, on the client's node, sends the command to the leader and retries it if necessary.
/// 2. [GroupReplica] receives the command, and later applies the committed log entries to the rows.
/// 3. `LeaderTerm` executes the command while its replica is the leader. Its comment explains the protocol.
///
/// The leader executes a command once, on its newest state, and logs the outcome: changed rows and replies, never
/// commands. So only the leader reads the clock, draws random numbers and runs scripts. A reply waits until
/// everything that the command has read or written is committed.
///
/// Invariants:
///
/// - An acknowledged write is never lost.
/// - A command takes effect at most once, however often it is resent.
/// - The commands of one connection take effect in order.
@NullMarked
package io.murmur.consensus.group;

import org.jspecify.annotations.NullMarked;
