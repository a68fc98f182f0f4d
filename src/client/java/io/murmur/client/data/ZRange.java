package io.murmur.client.data;

import java.util.List;
import java.util.Objects;

/// A range of a sorted set, such as `ZRange.byScore(10, 20).reversed().limit(0, 5)`. Each method returns a new object.
public final class ZRange {
    private final String by;
    private final Object min;
    private final Object max;
    private final boolean isReversed;
    private final List<Object> limit;

    private ZRange(String by, Object min, Object max, boolean isReversed, List<Object> limit) {
        this.by = by;
        this.min = Objects.requireNonNull(min, "min");
        this.max = Objects.requireNonNull(max, "max");
        this.isReversed = isReversed;
        this.limit = limit;
    }

    /// Selects the ranks from `start` to `stop`, both inclusive. Negative ranks count from the end.
    public static ZRange byRank(long start, long stop) {
        return new ZRange("", start, stop, false, List.of());
    }

    /// Selects the scores from `min` to `max`, both inclusive. A bound may be infinite.
    public static ZRange byScore(double min, double max) {
        return new ZRange("BYSCORE", min, max, false, List.of());
    }

    /// Selects the scores between two bounds in the syntax of Redis: `5` is inclusive, `(5` is exclusive, and `-inf`
    /// and `+inf` are open.
    public static ZRange byScore(String min, String max) {
        return new ZRange("BYSCORE", min, max, false, List.of());
    }

    /// Selects members of equal score by their bytes: `[a` is inclusive, `(a` is exclusive, and `-` and `+` are open.
    public static ZRange byLex(String min, String max) {
        return new ZRange("BYLEX", min, max, false, List.of());
    }

    /// Returns the highest members first. Ranks then count from the highest member. Other bounds keep their meaning.
    public ZRange reversed() {
        return new ZRange(by, min, max, true, limit);
    }

    /// Skips `offset` members, and returns at most `count`. A range of ranks cannot have a limit.
    public ZRange limit(long offset, long count) {
        return new ZRange(by, min, max, isReversed, List.of("LIMIT", offset, count));
    }

    /// Returns the words that are added to the command.
    public List<Object> words() {
        List<Object> bounds =
                by.isEmpty() ? List.of(min, max) : isReversed ? List.of(max, min, by) : List.of(min, max, by);
        return Options.with(isReversed ? Options.with(bounds, "REV") : bounds, limit.toArray());
    }
}
