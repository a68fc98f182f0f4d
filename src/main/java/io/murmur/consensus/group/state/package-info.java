/// The replicated state of a Raft group beside its rows, and the entries that change it.
///
/// A [Change] is the content of one log entry. [ResultMemory] remembers the replies of commands, so that a resent
/// command takes effect only once. A [Checkpoint] is stored together with the rows.
@NullMarked
package io.murmur.consensus.group.state;

import org.jspecify.annotations.NullMarked;
