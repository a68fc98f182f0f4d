package io.murmur.server.redis.command;

import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import java.util.List;

/// Finds the arguments of a command that are keys, and so determine where it is executed.
public final class CommandKeys {

    private CommandKeys() {}

    /// Returns the positions of the keys among the arguments of a request. The command's name has position 0.
    public static List<Integer> positionsOf(CommandFacts facts, Request request) {
        try {
            // The command table lists shard channels as keys, but they belong to no namespace.
            return facts.group().equals("pubsub") ? List.of() : facts.keys().positionsIn(request);
        } catch (CommandError wrongKeyCount) {
            // The command reports a more precise error when it executes.
            return List.of();
        }
    }

    /// Returns the keys of a command that will not be executed. Names with reserved bytes are left out.
    public static List<Key> ofRefused(CommandFacts facts, Request request, int database) {
        return positionsOf(facts, request).stream()
                .map(request::bytesAt)
                .filter(name -> !Key.isReserved(name))
                .map(name -> Key.inDatabase(database, name))
                .toList();
    }
}
