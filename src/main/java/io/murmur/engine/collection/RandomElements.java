package io.murmur.engine.collection;

import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Selects random elements for `HRANDFIELD`, `SRANDMEMBER`, `SPOP` and `ZRANDMEMBER`.
public final class RandomElements {
    private RandomElements() {}

    /// Selects random elements from the first `size` elements. They are distinct if `count` is positive, and may
    /// repeat if it is negative.
    public static List<Element> draw(Elements elements, long size, long count, RandomGenerator random) {
        if (count >= size || size == 0) {
            return elements.slice(0, size);
        }
        return pick(size, count, random, elements::at);
    }

    /// Selects random elements like [#draw]. Requires that `count` is less than `size`, and that `size` is not 0.
    ///
    /// @param elementAtRank returns the element with a given rank
    public static <T> List<T> pick(long size, long count, RandomGenerator random, LongFunction<T> elementAtRank) {
        List<T> drawn = new ArrayList<>();
        // This is a partial Fisher-Yates shuffle of all ranks. The map stores only the ranks that were swapped.
        Map<Long, Long> swappedRanks = new TreeMap<>();
        for (long i = 0; i < Math.abs(count); i++) {
            long rank = random.nextLong(count < 0 ? 0 : i, size);
            drawn.add(elementAtRank.apply(swappedRanks.getOrDefault(rank, rank)));
            if (count > 0) {
                swappedRanks.put(rank, swappedRanks.getOrDefault(i, i));
            }
        }
        return drawn;
    }

    /// Parses `COMMAND key [count [option]]`, and returns the number of elements that the client wants.
    ///
    /// @param option the name of the option, or null if the command has none
    public static long parseCount(Request request, @Nullable String option) {
        if (option == null && request.size() > 3) {
            throw Invocation.syntaxError();
        }
        long count = request.size() == 2 ? 1 : parseNegatable(request, 2);
        if (option != null && request.size() > 3) {
            if (request.size() > 4 || !request.is(3, option)) {
                throw Invocation.syntaxError();
            }
            if (Math.abs(count) > Long.MAX_VALUE / 2) {
                throw new CommandError("value is out of range");
            }
        }
        return count;
    }

    /// Parses an integer argument, and rejects `Long.MIN_VALUE` because it cannot be negated.
    public static long parseNegatable(Request request, int index) {
        long number = request.number(index);
        if (number == Long.MIN_VALUE) {
            throw new CommandError(
                    "value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return number;
    }
}
