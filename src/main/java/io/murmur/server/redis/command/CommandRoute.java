package io.murmur.server.redis.command;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import org.jspecify.annotations.Nullable;

/// Takes over commands whose keys are in namespaces of another kind.
@FunctionalInterface
public interface CommandRoute {

    /// Whether it may take over any command at the moment.
    default boolean isOpen() {
        return true;
    }

    /// How to handle a command there; null if its keys are not there.
    ///
    /// @param request has a valid number of arguments
    /// @throws io.murmur.bytes.MalformedBytes when its keys are not valid
    CommandRegistry.@Nullable Entry entryOf(CommandFacts facts, Request request, Session session);
}
