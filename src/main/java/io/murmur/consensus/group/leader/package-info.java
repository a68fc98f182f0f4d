/// The leader of a Raft group, which executes commands and turns their changes into log entries.
///
/// Start reading at [LeaderTerm], whose comment explains the protocol. The other classes hold its state: commands
/// that must wait, replies that wait for their commit, key versions for `WATCH`, and the queues of blocked clients.
/// That state is not replicated, and ends with the leader's term.
@NullMarked
package io.murmur.consensus.group.leader;

import org.jspecify.annotations.NullMarked;
