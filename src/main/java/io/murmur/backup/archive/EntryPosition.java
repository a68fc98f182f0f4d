package io.murmur.backup.archive;

/// The id of an entry in a stream of a change feed, which is also the position after that entry.
public record EntryPosition(long millis, long sequence) implements Comparable<EntryPosition> {

    /// Reads an id such as `1767225600000-80`.
    ///
    /// @throws IllegalArgumentException if the text is not an id
    public static EntryPosition parse(String id) {
        int hyphen = Math.max(0, id.indexOf('-'));
        return new EntryPosition(Long.parseLong(id, 0, hyphen, 10), Long.parseLong(id, hyphen + 1, id.length(), 10));
    }

    @Override
    public int compareTo(EntryPosition other) {
        return millis == other.millis ? Long.compare(sequence, other.sequence) : Long.compare(millis, other.millis);
    }

    public boolean isAfter(EntryPosition other) {
        return compareTo(other) > 0;
    }

    @Override
    public String toString() {
        return millis + "-" + sequence;
    }
}
