package io.murmur.encoding.rdb;

import io.murmur.machine.Value;
import java.util.Comparator;
import java.util.List;

/// A stream with its consumer groups.
///
/// @param entries the entries, sorted by id. No id is greater than `lastId`
public record StreamContent(
        List<Entry> entries, StreamId lastId, StreamId deletedIdMax, long entriesAdded, List<Group> groups)
        implements Content {
    /// The id of an entry. Both numbers are unsigned.
    public record StreamId(long millis, long sequence) {
        static final StreamId ZERO = new StreamId(0, 0);
        static final int BYTES = 2 * Long.BYTES;
        static final Comparator<StreamId> ORDER = Comparator.comparing(StreamId::millis, Long::compareUnsigned)
                .thenComparing(StreamId::sequence, Long::compareUnsigned);
    }

    /// An entry of the stream. In `fieldsAndValues`, each field is followed by its value.
    public record Entry(StreamId id, List<Value> fieldsAndValues) {}

    /// A consumer group. `entriesRead` is -1 if the count is unknown.
    public record Group(Value name, StreamId lastId, long entriesRead, List<Consumer> consumers) {}

    /// A consumer. `activeMillis` is the time at which it last received an entry, or -1 if it never has.
    public record Consumer(Value name, long seenMillis, long activeMillis, List<Pending> pending) {}

    /// A pending entry, with the time of its last delivery and the number of deliveries.
    public record Pending(StreamId id, long deliveredMillis, long count) {}
}
