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

/// Takes elements from the first of several keys that has some, or waits for one.
///
/// @param first what commands call the end with the lowest ranks
/// @param last what they call the other one
public record Popping(CollectionType type, String first, String last) {
    private static final double MILLIS_PER_SECOND = 1_000;

    /// Takes elements from one end, and makes the answer.
    @FunctionalInterface
    public interface Taker {
        Reply take(Elements elements, boolean isFirst, long count);
    }

    /// Whether argument `index` names the first end.
    public boolean isFirst(Request request, int index) {
        if (!request.is(index, first) && !request.is(index, last)) {
            throw Invocation.syntaxError();
        }
        return request.is(index, first);
    }

    /// `BLPOP key... timeout` and its like.
    public Reply waitForOne(Invocation call, Function<Elements, Reply> take) {
        int timeoutAt = call.request().size() - 1;
        return fromFirst(call, call.keysAt(1, timeoutAt), timeoutMillis(call, timeoutAt), take);
    }

    /// `[B]LMPOP [timeout] numkeys key... end [COUNT count]` and its like.
    public Reply many(Invocation call, boolean waits, Taker taker) {
        Request request = call.request();
        int keysAt = waits ? 3 : 2;
        long keys = call.atLeast(1, keysAt - 1, "numkeys should be greater than 0");
        if (keys >= request.size() - keysAt) {
            throw Invocation.syntaxError();
        }
        int endAt = keysAt + (int) keys;
        boolean isFirst = isFirst(request, endAt);
        boolean hasCount = endAt + 2 < request.size() && request.is(endAt + 1, "COUNT");
        long count = hasCount ? call.atLeast(1, endAt + 2, "count should be greater than 0") : 1;
        if (request.size() != endAt + (hasCount ? 3 : 1)) {
            throw Invocation.syntaxError();
        }
        return fromFirst(
                call,
                call.keysAt(keysAt, endAt),
                waits ? timeoutMillis(call, 1) : -1,
                elements -> Reply.listing(Reply.bulk(elements.key().name()), taker.take(elements, isFirst, count)));
    }

    /// @param timeoutMillis negative if the command does not wait
    private Reply fromFirst(Invocation call, List<Key> keys, long timeoutMillis, Function<Elements, Reply> take) {
        for (Key key : keys) {
            Elements elements = Elements.of(call.keys(), key, type);
            if (elements.exists()) {
                return take.apply(elements);
            }
        }
        if (timeoutMillis >= 0) {
            call.keys().block(new Blocked(keys, timeoutMillis, call.request()));
        }
        return Replies.NO_LISTING;
    }

    /// The seconds at argument `index`; 0 for ever.
    public static long timeoutMillis(Invocation call, int index) {
        double millis = Math.ceil(
                Reals.parse(call.request().at(index), "timeout is not a float or out of range") * MILLIS_PER_SECOND);
        return checkedTimeout(call, (long) millis);
    }

    /// Returns `millis` if a client may wait so long.
    public static long checkedTimeout(Invocation call, long millis) {
        if (millis < 0) {
            throw new CommandError("timeout is negative");
        }
        if (millis > Long.MAX_VALUE - call.keys().untrackedMillis()) {
            throw new CommandError("timeout is out of range");
        }
        return millis;
    }
}
