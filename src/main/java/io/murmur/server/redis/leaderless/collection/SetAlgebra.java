package io.murmur.server.redis.leaderless.collection;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Implements `SINTER`, `SUNION`, `SDIFF` and `SINTERCARD` for leaderless (`active` and `passive`) keys. Each set is
/// read by a separate operation, so the result is not an atomic snapshot.
final class SetAlgebra {

    private static final String NO_KEYS = "numkeys should be greater than 0";
    private static final String BAD_LIMIT = "LIMIT can't be negative";

    private final ElementAccess sets;

    SetAlgebra(ElementAccess sets) {
        this.sets = sets;
    }

    void intersection(Call call) {
        readAll(call, 1, call.request().size(), operands -> setReply(intersect(operands)));
    }

    void union(Call call) {
        readAll(call, 1, call.request().size(), operands -> {
            TreeSet<Value> members = new TreeSet<>();
            operands.forEach(members::addAll);
            return setReply(members);
        });
    }

    void difference(Call call) {
        readAll(call, 1, call.request().size(), operands -> {
            TreeSet<Value> members = new TreeSet<>(operands.getFirst());
            operands.subList(1, operands.size()).forEach(other -> other.forEach(members::remove));
            return setReply(members);
        });
    }

    void intersectionSize(Call call) {
        Request request = call.request();
        long keys = request.number(1, NO_KEYS);
        if (keys <= 0) {
            throw new CommandError(NO_KEYS);
        }
        if (keys > request.size() - 2) {
            throw new CommandError("Number of keys can't be greater than number of args");
        }
        // The form is `SINTERCARD numkeys key... [LIMIT n]`, so the keys start at argument 2.
        int keysEnd = (int) keys + 2;
        long limit = parseLimit(request, keysEnd);
        readAll(call, 2, keysEnd, operands -> {
            long size = intersect(operands).size();
            return Reply.number(limit == 0 ? size : Math.min(limit, size));
        });
    }

    /// Parses the `LIMIT` option at argument `index`. Returns 0 if the request has no limit.
    private static long parseLimit(Request request, int index) {
        if (request.size() == index) {
            return 0;
        }
        if (request.size() != index + 2 || !request.is(index, "LIMIT")) {
            throw Arguments.syntaxError();
        }
        long limit = request.number(index + 1, BAD_LIMIT);
        if (limit < 0) {
            throw new CommandError(BAD_LIMIT);
        }
        return limit;
    }

    private static SortedSet<Value> intersect(List<SortedSet<Value>> operands) {
        TreeSet<Value> members = new TreeSet<>(operands.getFirst());
        operands.subList(1, operands.size()).forEach(other -> members.removeIf(member -> !other.contains(member)));
        return members;
    }

    private static Reply setReply(Collection<Value> members) {
        return new Reply.Set(ElementReplies.bulkStrings(members));
    }

    /// Reads the sets from argument `from` (inclusive) to `to` (exclusive), and replies with the result of `toReply`.
    private void readAll(Call call, int from, int to, Function<List<SortedSet<Value>>, Reply> toReply) {
        ReadCollector collector = new ReadCollector(call, to - from, toReply);
        // Validates all keys before the first read is submitted.
        Key[] keys = new Key[to - from];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = sets.key(call, from + i);
        }
        for (int i = 0; i < keys.length; i++) {
            int index = i;
            call.submit(new ClientOperation.Get(keys[i], 0), outcome -> collector.add(index, keys[index], outcome));
        }
    }

    /// Collects the members of all sets of one command, and replies when every read has finished. If a read failed,
    /// the reply is the first error.
    private final class ReadCollector {

        private final Call call;
        private final List<SortedSet<Value>> members;
        private final Function<List<SortedSet<Value>>, Reply> toReply;
        private @Nullable Outcome firstFailure;
        private int pending;

        ReadCollector(Call call, int count, Function<List<SortedSet<Value>>, Reply> toReply) {
            this.call = call;
            this.members = new ArrayList<>(Collections.nCopies(count, new TreeSet<>()));
            this.toReply = toReply;
            this.pending = count;
        }

        void add(int index, Key key, Outcome outcome) {
            VisibleElements elements = sets.visibleElements(key, outcome);
            if (elements != null) {
                members.set(index, new TreeSet<>(elements.all().keySet()));
            } else if (firstFailure == null) {
                firstFailure = outcome;
            }
            pending--;
            if (pending == 0) {
                call.answer(firstFailure == null ? toReply.apply(members) : ElementAccess.errorReply(firstFailure));
            }
        }
    }
}
