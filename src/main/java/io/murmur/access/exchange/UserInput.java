package io.murmur.access.exchange;

import io.murmur.access.rules.UserTable;
import io.murmur.machine.NodeId;
import java.util.List;

/// The inputs of [UserExchange]. Each contains the users that this node has on disk at that moment.
public sealed interface UserInput {

    /// The periodic timer has fired.
    record Ticked(UserTable users) implements UserInput {}

    /// This node is about to accept clients. Before that, it compares its users with those of `members`.
    record Opening(UserTable users, List<NodeId> members) implements UserInput {
        public Opening {
            members = List.copyOf(members);
        }
    }

    /// A command has changed a user on this node.
    ///
    /// @param id identifies the change in [UserNotice.Settled]
    record Changed(long id, UserTable users) implements UserInput {}

    /// A message from another node.
    record Received(NodeId from, UserMessage message, UserTable users) implements UserInput {}
}
