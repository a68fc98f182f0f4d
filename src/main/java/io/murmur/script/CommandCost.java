package io.murmur.script;

import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Estimates the extra steps that a command costs a script because it processes long strings. A step is the unit of a
/// script's work budget, about one Lua instruction.
///
/// Copying the arguments and the reply is counted separately. Keys, collection elements and string chunks are counted
/// by [Workspace#spendSteps] as they are used.
final class CommandCost {
    static final int BASE_STEPS = 100;
    /// `INFO` reads files of the kernel, and visits every connection.
    static final int INFO_STEPS = 100_000;

    private static final int COPIED_BYTES_PER_STEP = 128;
    private static final int SEARCHED_BYTES_PER_STEP = 16;
    private static final int CELLS_PER_STEP = 4;

    private CommandCost() {}

    /// Returns the extra steps of a command that has succeeded.
    static long extraSteps(CommandFacts facts, Request request, Workspace workspace, int database) {
        return switch (facts.name()) {
            case "APPEND", "SETRANGE", "SETBIT", "BITFIELD", "PFADD" ->
                items(facts, request, workspace, database)
                                .mapToLong(Item::weight)
                                .sum()
                        / COPIED_BYTES_PER_STEP;
            case "BITCOUNT", "BITPOS" ->
                items(facts, request, workspace, database)
                                .mapToLong(Item::weight)
                                .sum()
                        / SEARCHED_BYTES_PER_STEP;
            case "BITOP", "PFCOUNT", "PFMERGE" ->
                lengths(facts, request, workspace, database).sum() / SEARCHED_BYTES_PER_STEP;
            // LCS fills a table with one cell for each pair of bytes.
            case "LCS" -> lengths(facts, request, workspace, database).reduce(1, Math::multiplyExact) / CELLS_PER_STEP;
            default -> 0;
        };
    }

    private static Stream<Item> items(CommandFacts facts, Request request, Workspace workspace, int database) {
        return facts.keys().positionsIn(request).stream()
                .flatMap(position ->
                        Stream.ofNullable(workspace.find(Key.inDatabase(database, request.bytesAt(position)))));
    }

    private static LongStream lengths(CommandFacts facts, Request request, Workspace workspace, int database) {
        return items(facts, request, workspace, database)
                .mapToLong(item -> StoredString.lengthOf(item.content()) + (long) Workspace.OVERHEAD_BYTES);
    }
}
