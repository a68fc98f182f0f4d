package io.murmur.encoding.rdb;

import io.murmur.machine.Value;
import java.util.Comparator;
import java.util.List;

/// A stream with its consumer groups.
///
/// @param entries in the order of their ids, of which none is behind `lastId`
public record StreamContent(
        List<Entry> entries, StreamId lastId, StreamId deletedIdMax, long entriesAdded, List<Group> groups)
        implements Content {
    /// Both numbers are unsigned.
    public record StreamId(long millis, long sequence) {
        static final StreamId ZERO = new StreamId(0, 0);
        static final int BYTES = 2 * Long.BYTES;
        static final Comparator<StreamId> ORDER = Comparator.comparing(StreamId::millis, Long::compareUnsigned)
                .thenComparing(StreamId::sequence, Long::compareUnsigned);
    }

    /// Its words are fields, each followed by its value
    public record Entry(StreamId id, List<Value> words) {}

    /// A consumer group. Its count of entries read is -1 if it is not known
    public record Group(Value name, StreamId lastId, long entriesRead, List<Consumer> consumers) {}

    /// Its active time is when it last got an entry, or -1.
    public record Consumer(Value name, long seenMillis, long activeMillis, List<Pending> pending) {}

    /// When an entry was last delivered, and how often.
    public record Pending(StreamId id, long atMillis, long count) {}
}
