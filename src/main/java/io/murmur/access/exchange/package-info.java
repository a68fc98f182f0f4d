/// Keeps the users that commands have set the same on all nodes.
///
/// A change is told to all members at once. Each round a node also sends the hash of its users to a random member, and
/// if they differ, both get what they lack: so a change also reaches nodes that were away. Entry: [UserExchange].
///
/// Invariant: a node never goes back to an older change of a user ([Safeguard#MERGE_USERS]). What is not here:
/// the rule that merges two tables ([io.murmur.access.rules.UserTable]).
@NullMarked
package io.murmur.access.exchange;

import io.murmur.machine.Safeguard;
import org.jspecify.annotations.NullMarked;
