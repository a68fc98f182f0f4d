package io.murmur.engine.collection;

import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.function.Function;

/// Implements the pop commands that take several keys, for lists and sorted sets. They pop from the first key that is
/// not empty. The blocking variants wait if all keys are empty.
///
/// @param firstEndName the argument that names the end with the lowest ranks, such as `LEFT` or `MIN`
/// @param lastEndName the argument that names the other end
public record Popping(CollectionType type, String firstEndName, String lastEndName) {
    private static final double MILLIS_PER_SECOND = 1_000;

    /// Removes elements from one end of a collection, and builds the reply.
    @FunctionalInterface
    public interface Popper {
        Reply pop(Elements elements, boolean isFirst, long count);
    }

    /// Returns whether argument `index` names the end with the lowest ranks.
    public boolean isFirst(Request request, int index) {
        if (!request.is(index, firstEndName) && !request.is(index, lastEndName)) {
            throw Invocation.syntaxError();
        }
        return request.is(index, firstEndName);
    }

    /// Executes `BLPOP key... timeout`, `BRPOP`, `BZPOPMIN` or `BZPOPMAX`.
    public Reply popOneBlocking(Invocation call, Function<Elements, Reply> pop) {
        int timeoutIndex = call.request().size() - 1;
        return popFromFirstExisting(call, call.keysAt(1, timeoutIndex), timeoutMillis(call, timeoutIndex), pop);
    }

    /// Executes `[B]LMPOP [timeout] numkeys key... end [COUNT count]` or `[B]ZMPOP`.
    public Reply popMany(Invocation call, boolean isBlocking, Popper popper) {
        Request request = call.request();
        int firstKeyIndex = isBlocking ? 3 : 2;
        long keys = call.parseAtLeast(1, firstKeyIndex - 1, "numkeys should be greater than 0");
        if (keys >= request.size() - firstKeyIndex) {
            throw Invocation.syntaxError();
        }
        int endIndex = firstKeyIndex + (int) keys;
        boolean isFirst = isFirst(request, endIndex);
        boolean hasCount = endIndex + 2 < request.size() && request.is(endIndex + 1, "COUNT");
        long count = hasCount ? call.parseAtLeast(1, endIndex + 2, "count should be greater than 0") : 1;
        if (request.size() != endIndex + (hasCount ? 3 : 1)) {
            throw Invocation.syntaxError();
        }
        return popFromFirstExisting(
                call,
                call.keysAt(firstKeyIndex, endIndex),
                isBlocking ? timeoutMillis(call, 1) : -1,
                elements -> Reply.array(Reply.bulk(elements.key().name()), popper.pop(elements, isFirst, count)));
    }

    /// Pops from the first key that exists.
    ///
    /// @param timeoutMillis how long to wait if no key exists; negative if the command does not block
    private Reply popFromFirstExisting(
            Invocation call, List<Key> keys, long timeoutMillis, Function<Elements, Reply> pop) {
        for (Key key : keys) {
            Elements elements = Elements.of(call.workspace(), key, type);
            if (elements.exists()) {
                return pop.apply(elements);
            }
        }
        if (timeoutMillis >= 0) {
            // This only records that the command wants to wait. The command is executed again when one of the keys
            // changes.
            call.workspace().block(new Blocked(keys, timeoutMillis, call.request()));
        }
        return Replies.NULL_ARRAY;
    }

    /// Parses the timeout in argument `index`, which is given in seconds. A timeout of 0 means no limit.
    public static long timeoutMillis(Invocation call, int index) {
        double millis =
                Math.ceil(Reals.parseLimit(call.request().bytesAt(index), "timeout is not a float or out of range")
                        * MILLIS_PER_SECOND);
        return checkedTimeout(call, (long) millis);
    }

    /// Returns `millis` if it is a valid timeout, and throws [CommandError] otherwise.
    public static long checkedTimeout(Invocation call, long millis) {
        if (millis < 0) {
            throw new CommandError("timeout is negative");
        }
        if (millis > Long.MAX_VALUE - call.workspace().untrackedMillis()) {
            throw new CommandError("timeout is out of range");
        }
        return millis;
    }
}
