package io.murmur.engine.collection;

/// Ranks from `from` on, up to before `to`.
public record Ranks(long from, long to) {
    public Ranks {
        to = Math.max(from, to);
    }

    /// As clients name them: both included, negative ones from the end.
    public static Ranks between(long first, long last, long size) {
        return new Ranks(
                Math.clamp(first < 0 ? size + first : first, 0, size),
                Math.min(last < 0 ? size + last : last, size - 1) + 1);
    }

    /// So many at one end, or all.
    public static Ranks atEnd(boolean isFirst, long count, long size) {
        return isFirst ? new Ranks(0, Math.min(count, size)) : new Ranks(Math.max(0, size - count), size);
    }

    public long count() {
        return to - from;
    }
}
