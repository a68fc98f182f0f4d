package io.murmur.engine.list;

import io.murmur.engine.collection.RandomElements;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Implements `LINSERT`, `LREM` and `LPOS`, which scan a list for a value.
final class ListSearch {
    private ListSearch() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("LINSERT", ListSearch::insert);
        commands.put("LREM", ListSearch::remove);
        commands.put("LPOS", ListSearch::positions);
    }

    /// Returns the ranks of the elements that equal argument `index`, in the order in which they were found.
    ///
    /// @param scanLimit the maximum number of elements to examine, or 0 for no limit
    /// @param count the maximum number of results; 0 or less for no limit
    private static List<Long> find(
            Invocation call, Elements list, int index, boolean isBackward, long scanLimit, long count) {
        List<Long> found = new ArrayList<>();
        Ranks ranks = Ranks.atEnd(!isBackward, scanLimit == 0 ? list.size() : scanLimit, list.size());
        list.visit(ranks.from(), ranks.to(), isBackward, (rank, element) -> {
            if (Arrays.equals(element.value(), call.request().bytesAt(index))) {
                // Charge the fixed overhead of one result against the memory limit.
                call.workspace().reserveMemory(0);
                found.add(rank);
            }
            return count <= 0 || found.size() < count;
        });
        return found;
    }

    private static Reply insert(Invocation call) {
        boolean isAfter = call.request().is(2, "AFTER");
        if (!isAfter && !call.request().is(2, "BEFORE")) {
            throw Invocation.syntaxError();
        }
        Elements list = ListCommands.list(call, 1);
        List<Long> pivot = find(call, list, 3, false, 0, 1);
        if (pivot.isEmpty()) {
            return Reply.number(list.exists() ? -1 : 0);
        }
        list.insert(pivot.getFirst() + (isAfter ? 1 : 0), call.request().bytesAt(4));
        list.save("linsert");
        return Reply.number(list.size());
    }

    private static Reply remove(Invocation call) {
        long count = RandomElements.parseNegatable(call.request(), 2);
        Elements list = ListCommands.list(call, 1);
        List<Long> found = find(call, list, 3, count < 0, 0, Math.abs(count));
        // Remove from the highest rank down, so that the remaining ranks stay valid.
        for (long rank : count < 0 ? found : found.reversed()) {
            ListCommands.remove(call, list, rank, rank + 1);
        }
        if (!found.isEmpty()) {
            list.save("lrem");
        }
        return Reply.number(found.size());
    }

    /// Executes `LPOS key value [RANK rank] [COUNT count] [MAXLEN length]`.
    private static Reply positions(Invocation call) {
        Request request = call.request();
        long rank = 1;
        long count = -1;
        long scanLimit = 0;
        for (int i = 3; i < request.size(); i += 2) {
            boolean hasValue = i + 1 < request.size();
            if (hasValue && request.is(i, "RANK")) {
                rank = parseRank(request, i + 1);
            } else if (hasValue && request.is(i, "COUNT")) {
                count = call.parseAtLeast(0, i + 1, "COUNT can't be negative");
            } else if (hasValue && request.is(i, "MAXLEN")) {
                scanLimit = call.parseAtLeast(0, i + 1, "MAXLEN can't be negative");
            } else {
                throw Invocation.syntaxError();
            }
        }
        // RANK n skips the first n - 1 matches. A count of -1 means that COUNT was not given, and asks for one match.
        long skipped = Math.abs(rank) - 1;
        List<Reply> found = find(
                        call,
                        ListCommands.list(call, 1),
                        2,
                        rank < 0,
                        scanLimit,
                        count == 0 ? 0 : skipped + Math.abs(count))
                .stream()
                .skip(skipped)
                .map(Reply::number)
                .toList();
        return count >= 0 ? new Reply.Array(found) : found.isEmpty() ? Replies.NULL : found.getFirst();
    }

    private static long parseRank(Request request, int index) {
        long rank = RandomElements.parseNegatable(request, index);
        if (rank == 0) {
            throw new CommandError("RANK can't be zero: use 1 to start from the first match, 2 from the second ... "
                    + "or use negative to start from the end of the list");
        }
        return rank;
    }
}
