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

/// `HRANDFIELD` and its like.
public final class RandomElements {
    private RandomElements() {}

    /// Draws from the first `size` elements: different ones, or with a negative `count` any.
    public static List<Element> draw(Elements elements, long size, long count, RandomGenerator random) {
        if (count >= size || size == 0) {
            return elements.slice(0, size);
        }
        return pick(size, count, random, elements::at);
    }

    /// The same where `count` is less than `size`, and `size` is not 0.
    ///
    /// @param at finds the element of a rank
    public static <T> List<T> pick(long size, long count, RandomGenerator random, LongFunction<T> at) {
        List<T> drawn = new ArrayList<>();
        // A shuffle of all ranks that notes only those it has moved.
        Map<Long, Long> moved = new TreeMap<>();
        for (long i = 0; i < Math.abs(count); i++) {
            long rank = random.nextLong(count < 0 ? 0 : i, size);
            drawn.add(at.apply(moved.getOrDefault(rank, rank)));
            if (count > 0) {
                moved.put(rank, moved.getOrDefault(i, i));
            }
        }
        return drawn;
    }

    /// How many are wanted by `COMMAND key [count [option]]`.
    ///
    /// @param option null if the command has none
    public static long countOf(Request request, @Nullable String option) {
        if (option == null && request.size() > 3) {
            throw Invocation.syntaxError();
        }
        long count = request.size() == 2 ? 1 : negatable(request, 2);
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

    /// A number whose sign can be turned.
    public static long negatable(Request request, int index) {
        long number = request.number(index);
        if (number == Long.MIN_VALUE) {
            throw new CommandError(
                    "value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return number;
    }
}
