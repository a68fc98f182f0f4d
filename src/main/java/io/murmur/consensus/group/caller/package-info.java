/// The client's side of a Raft group. It runs on the node that the client is connected to, which is called the
/// *caller*.
///
/// [GroupCaller] sends each command to the leader, and resends it until a reply arrives or the timeout ends.
/// [BlockedCalls] keeps the blocking commands, such as `BLPOP`, while they wait.
@NullMarked
package io.murmur.consensus.group.caller;

import org.jspecify.annotations.NullMarked;
