package io.murmur.server.redis.leaderless.execution;

import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.CommandKeys;
import java.util.ArrayList;
import java.util.List;

/// A command with its keys and its kind.
///
/// @param keys the keys in the order of the arguments. Empty if the command has none, or an invalid number of keys
record KeyedCommand(CommandFacts facts, Request request, List<Key> keys, CommandKind kind) {

    /// @throws CommandError if a key is invalid
    static KeyedCommand of(CommandFacts facts, Request request, int database, ExecutionDependencies dependencies) {
        List<Key> keys = new ArrayList<>(1);
        for (int index : CommandKeys.positionsOf(facts, request)) {
            keys.add(dependencies.data().arguments().key(request, index, database));
        }
        return new KeyedCommand(
                facts, request, keys, CommandKind.of(facts, request, keys.size(), dependencies.cluster()));
    }

    boolean isScript() {
        return CommandKind.isScript(facts);
    }

    /// Returns whether the command can use keys that are not among [#keys].
    boolean mayUseOtherKeys() {
        return isScript() || facts.name().startsWith("SORT");
    }
}
