package io.murmur.access.exchange;

import io.murmur.access.rules.UserTable;
import io.murmur.machine.Message;

/// The events that [UserExchange] publishes on its own node.
public sealed interface UserNotice extends Message {

    /// Another node has sent newer changes.
    ///
    /// @param users the whole table, including these changes
    record Learnt(UserTable users) implements UserNotice {}

    /// All members named in [UserInput.Opening] have replied, and their changes are merged.
    record Compared() implements UserNotice {}

    /// The client of a [UserInput.Changed] need not wait any longer.
    ///
    /// @param isOnMajority whether a majority of the members has stored the change. If not, the other members are
    ///     unreachable, or have not confirmed it in time
    record Settled(long id, boolean isOnMajority) implements UserNotice {}
}
