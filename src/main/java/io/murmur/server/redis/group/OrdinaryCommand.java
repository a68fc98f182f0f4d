package io.murmur.server.redis.group;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.resp.CommandFacts;
import io.murmur.server.redis.command.CommandRegistry.Entry;
import org.jspecify.annotations.Nullable;

/// A command such as `SET` that has exactly one key, never blocks, and is one request to the group of its key.
/// [GroupRouter] decides that once for each command name. Thread-safe.
final class OrdinaryCommand {
    private record Route(int groupNumber, Entry entry) {}

    private final CommandFacts facts;
    private final GroupHandlers handlers;
    private final boolean isRead;

    /// The route of the last request. A race is harmless, because a route is immutable.
    private @Nullable Route lastRoute;

    OrdinaryCommand(CommandFacts facts, GroupHandlers handlers) {
        this.facts = facts;
        this.handlers = handlers;
        this.isRead = facts.flags().contains("readonly");
    }

    /// Returns the entry that sends this command to a group.
    Entry entryFor(GroupId group) {
        Route route = lastRoute;
        if (route == null || route.groupNumber() != group.number()) {
            route = new Route(group.number(), handlers.sendOrdinary(facts, isRead, group));
            lastRoute = route;
        }
        return route.entry();
    }
}
