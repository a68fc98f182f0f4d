package io.murmur.access.exchange;

import io.murmur.access.rules.UserTable;
import io.murmur.machine.Message;

/// What [UserExchange] publishes on its own node.
public sealed interface UserNotice extends Message {

    /// Another node has brought newer changes.
    ///
    /// @param users all users, with these changes
    record Learnt(UserTable users) implements UserNotice {}

    /// All members of [UserInput.Opening] have answered, and what they knew is learnt.
    record Compared() implements UserNotice {}
}
