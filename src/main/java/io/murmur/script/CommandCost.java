package io.murmur.script;

import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import java.util.stream.LongStream;

/// Estimates the steps of a command beyond copying its arguments and its reply: those for going through long strings.
/// Keys and the elements of collections are counted as they are used, by [Workspace#spend].
final class CommandCost {
    static final int STEPS_AT_LEAST = 100;
    private static final int COPIED_BYTES_PER_STEP = 128;
    private static final int SEARCHED_BYTES_PER_STEP = 16;
    private static final int CELLS_PER_STEP = 4;

    private CommandCost() {}

    /// The steps of a command that has succeeded.
    static long of(CommandFacts facts, Request request, Workspace keys, int database) {
        return switch (facts.name()) {
            case "APPEND", "SETRANGE", "SETBIT", "BITFIELD", "PFADD" ->
                sizes(facts, request, keys, database).sum() / COPIED_BYTES_PER_STEP;
            case "BITCOUNT", "BITPOS", "BITOP", "PFCOUNT", "PFMERGE" ->
                sizes(facts, request, keys, database).sum() / SEARCHED_BYTES_PER_STEP;
            case "LCS" -> sizes(facts, request, keys, database).reduce(1, Math::multiplyExact) / CELLS_PER_STEP;
            default -> 0;
        };
    }

    private static LongStream sizes(CommandFacts facts, Request request, Workspace keys, int database) {
        return facts.keys().in(request).stream().mapToLong(position -> {
            Item item = keys.find(Key.in(database, request.at(position)));
            return item == null ? 1 : item.weight();
        });
    }
}
