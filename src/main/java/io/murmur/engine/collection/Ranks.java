package io.murmur.engine.collection;

/// A range of ranks (positions in a collection), from `from` (inclusive) to `to` (exclusive).
public record Ranks(long from, long to) {
    public Ranks {
        // An inverted range becomes an empty one.
        to = Math.max(from, to);
    }

    /// Converts a range in the notation of Redis: both ends are inclusive, and negative numbers count from the end.
    public static Ranks between(long first, long last, long size) {
        return new Ranks(
                Math.clamp(first < 0 ? size + first : first, 0, size),
                Math.min(last < 0 ? size + last : last, size - 1) + 1);
    }

    /// Returns the first or last `count` ranks, or all ranks if the collection is smaller.
    public static Ranks atEnd(boolean isFirst, long count, long size) {
        return isFirst ? new Ranks(0, Math.min(count, size)) : new Ranks(Math.max(0, size - count), size);
    }

    public long count() {
        return to - from;
    }
}
