package io.murmur.server.redis.command;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import org.jspecify.annotations.Nullable;

/// Takes over commands from the [CommandRegistry] depending on their keys. `GroupRouter` implements it for the keys
/// of `raft` and `paxos` namespaces.
@FunctionalInterface
public interface CommandRoute {

    /// Returns whether this route can take any command at the moment. If not, the registry skips it outside of
    /// transactions.
    default boolean isActive() {
        return true;
    }

    /// Returns the entry that handles a command, or null if the registry should use the handler that is registered
    /// for it.
    ///
    /// @param request a request with a valid number of arguments
    /// @throws io.murmur.resp.CommandError if a key of the request is invalid
    CommandRegistry.@Nullable Entry entryOf(CommandFacts facts, Request request, Session session);
}
