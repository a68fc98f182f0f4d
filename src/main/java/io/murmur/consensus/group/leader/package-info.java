/// The leader of a Raft group, which executes commands and turns their changes into log entries.
///
/// Start reading at [LeaderTerm], whose comment explains the protocol. It also lists the classes that hold the
/// state of a leader. That state is not replicated, and ends with the leader's term.
@NullMarked
package io.murmur.consensus.group.leader;

import org.jspecify.annotations.NullMarked;
