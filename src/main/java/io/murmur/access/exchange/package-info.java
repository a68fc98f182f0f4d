/// Replicates the users that commands have set to all nodes. [UserExchange] is the entry point.
///
/// A change is sent to all members at once, and its client waits until a majority has stored it, if one is reachable.
/// Each node also periodically sends the hash of its users to a random
/// member. If the hashes differ, both nodes receive the changes that they lack. So a change also reaches nodes that
/// were unreachable.
///
/// Invariant: a node never returns to an older version of a user ([Safeguard#MERGE_USERS]). The rule that merges two
/// tables is in [io.murmur.access.rules.UserTable].
@NullMarked
package io.murmur.access.exchange;

import io.murmur.machine.Safeguard;
import org.jspecify.annotations.NullMarked;
