package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decodes a stream of Redis 5 and later. A stream consists of nodes with the entries, then ids and counters, and
/// then the consumer groups.
///
/// A node is an id and a [Listpack]. The listpack begins with the numbers of live and of deleted entries, a list of
/// field names, and a 0. Each entry then consists of flags, the difference between its id and the id of the node, its
/// fields and values, and the number of these items.
final class StreamReader {
    /// The flag of an entry that uses the field names of its node, and stores only its values.
    static final int SAME_FIELDS = 2;

    private static final int DELETED = 1;

    private final RdbInput in;
    private final int type;
    private final List<StreamContent.Entry> entries = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private StreamId greatestId = StreamId.ZERO;
    private boolean hasReleasedEntries;

    StreamReader(RdbInput in, int type) {
        this.in = in;
        this.type = type;
    }

    Content read() {
        for (long remaining = in.count(); remaining != 0; remaining--) {
            BytesReader name = new BytesReader(in.bytes());
            readNode(new StreamId(name.i64(), name.i64()), new Listpack(in.bytes()));
            name.expectEnd();
        }
        // Some files state more entries than they contain. Accept them, because Redis before 8.8 does.
        long length = in.count();
        require(length >= entries.size());
        if (length > entries.size()) {
            losses.add("a stream whose stored length is too high; XLEN will count its entries");
        }
        StreamId lastId = id();
        StreamId deletedIdMax = StreamId.ZERO;
        long entriesAdded = entries.size();
        if (type != RdbType.STREAM) {
            // Skip the first id, which can be derived from the entries.
            id();
            deletedIdMax = id();
            entriesAdded = in.count();
        }
        require(StreamId.ORDER.compare(greatestId, lastId) <= 0);
        List<StreamContent.Group> groups = readNamedItems(name -> readGroup(name, lastId));
        if (type >= RdbType.STREAM_4) {
            skipProducers();
        }
        return hasReleasedEntries
                ? new Content.Unsupported("a stream with entries that XNACK has released")
                : new StreamContent(entries, lastId, deletedIdMax, entriesAdded, groups);
    }

    /// Describes the information that [#read] has dropped.
    List<String> losses() {
        return losses;
    }

    /// Skips the state that `XADD ... IDMP` keeps to detect duplicates: two settings, the ids of each producer, and
    /// two counters.
    private void skipProducers() {
        // The two settings have the same encoding as an id, and so have the two counters below.
        id();
        if (!readNamedItems(_ -> readNamedItems(_ -> id())).isEmpty()) {
            losses.add("a stream that loses the ids with which XADD ... IDMP detects duplicates");
        }
        id();
    }

    private StreamId id() {
        return new StreamId(in.count(), in.count());
    }

    private void readNode(StreamId base, Listpack node) {
        // The node states its numbers of live and of deleted entries. Both kinds are stored.
        long count = readNumber(node) + readNumber(node);
        List<Value> fields = new ArrayList<>();
        for (long remaining = readNumber(node); remaining != 0; remaining--) {
            in.countElement();
            fields.add(node.requireNext());
        }
        require(readNumber(node) == 0);
        for (Value first = node.next(); first != null; first = node.next()) {
            count--;
            long flags = readNumber(first);
            StreamId id = new StreamId(base.millis() + readNumber(node), base.sequence() + readNumber(node));
            List<Value> fieldsAndValues = fieldsAndValues(node, (flags & SAME_FIELDS) == 0 ? null : fields);
            // Skip the item count that ends the entry.
            readNumber(node);
            if ((flags & DELETED) == 0) {
                require(!fieldsAndValues.isEmpty() && StreamId.ORDER.compare(greatestId, id) < 0);
                greatestId = id;
                entries.add(new StreamContent.Entry(id, fieldsAndValues));
            }
        }
        require(count >= 0);
    }

    private List<Value> fieldsAndValues(Listpack node, @Nullable List<Value> fields) {
        List<Value> fieldsAndValues = new ArrayList<>();
        long count = fields == null ? readNumber(node) : fields.size();
        for (long i = 0; i != count; i++) {
            in.countElement();
            fieldsAndValues.add(fields == null ? node.requireNext() : fields.get((int) i));
            in.countElement();
            fieldsAndValues.add(node.requireNext());
        }
        return fieldsAndValues;
    }

    private static long readNumber(Listpack node) {
        return readNumber(node.requireNext());
    }

    private static long readNumber(Value text) {
        try {
            return Long.parseLong(new String(text.bytes(), StandardCharsets.US_ASCII));
        } catch (NumberFormatException _) {
            throw new MalformedBytes("a text where a number should be");
        }
    }

    /// Reads a count, and then that number of items. Each item begins with a unique name, and `readRest` reads the
    /// remainder of it.
    private <T> List<T> readNamedItems(Function<Value, T> readRest) {
        TreeMap<Value, T> found = new TreeMap<>();
        for (long remaining = in.count(); remaining != 0; remaining--) {
            in.countElement();
            Value name = in.text();
            require(found.put(name, readRest.apply(name)) == null);
        }
        return List.copyOf(found.values());
    }

    /// Infers the number of entries that a group has read, which the format of Redis 5 and 6 does not store. As in
    /// Redis, the number is known only at the ends of the stream, and is -1 elsewhere.
    private long entriesUpTo(StreamId id, StreamId lastOfStream) {
        if (entries.isEmpty() || id.equals(lastOfStream)) {
            return entries.size();
        }
        int order = StreamId.ORDER.compare(id, entries.getFirst().id());
        return order < 0 ? 0 : order == 0 ? 1 : -1;
    }

    private StreamContent.Group readGroup(Value name, StreamId lastOfStream) {
        StreamId lastId = id();
        long entriesRead = type == RdbType.STREAM ? entriesUpTo(lastId, lastOfStream) : in.count();
        // The group lists all pending entries first. Each consumer then names the ids that belong to it.
        TreeMap<StreamId, StreamContent.Pending> unassignedPending = new TreeMap<>(StreamId.ORDER);
        for (long remaining = in.count(); remaining != 0; remaining--) {
            in.countElement();
            StreamId id = new StreamId(in.i64(), in.i64());
            require(unassignedPending.put(id, new StreamContent.Pending(id, Long.reverseBytes(in.i64()), in.count()))
                    == null);
        }
        List<StreamContent.Consumer> consumers = readNamedItems(consumer -> consumer(consumer, unassignedPending));
        for (long remaining = type >= RdbType.STREAM_5 ? in.count() : 0; remaining != 0; remaining--) {
            require(unassignedPending.remove(new StreamId(in.i64(), in.i64())) != null);
            hasReleasedEntries = true;
        }
        require(unassignedPending.isEmpty());
        return new StreamContent.Group(name, lastId, entriesRead, consumers);
    }

    private StreamContent.Consumer consumer(Value name, Map<StreamId, StreamContent.Pending> unassignedPending) {
        long seenMillis = Long.reverseBytes(in.i64());
        long activeMillis = type >= RdbType.STREAM_3 ? Long.reverseBytes(in.i64()) : seenMillis;
        List<StreamContent.Pending> pending = new ArrayList<>();
        for (long remaining = in.count(); remaining != 0; remaining--) {
            StreamContent.Pending pendingEntry = unassignedPending.remove(new StreamId(in.i64(), in.i64()));
            require(pendingEntry != null);
            pending.add(pendingEntry);
        }
        return new StreamContent.Consumer(name, seenMillis, activeMillis, pending);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new MalformedBytes("a stream whose parts do not fit together");
        }
    }
}
