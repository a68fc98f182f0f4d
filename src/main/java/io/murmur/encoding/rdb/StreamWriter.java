package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Value;
import java.util.List;
import java.util.stream.IntStream;

/// Encodes a stream in the format of Redis 7.0 or 7.2; see [StreamReader] for the layout. Older formats lack the
/// counters. The format of 7.2 adds the active times of consumers, but Redis 7.0 cannot read it.
final class StreamWriter {
    static final int VERSION = 10;
    static final int ACTIVE_TIMES_VERSION = 11;

    private static final int NODE_ENTRIES = 100;

    private StreamWriter() {}

    /// Returns whether the stream has active times that the format of Redis 7.0 would lose.
    static boolean needsActiveTimes(StreamContent stream) {
        return stream.groups().stream()
                .flatMap(group -> group.consumers().stream())
                .anyMatch(consumer -> consumer.activeMillis() != consumer.seenMillis());
    }

    static void write(StreamContent stream, boolean withActiveTimes, BytesWriter out) {
        List<StreamContent.Entry> entries = stream.entries();
        DumpWriter.writeLength(
                Math.ceilDiv(entries.size(), NODE_ENTRIES),
                out.u8(withActiveTimes ? RdbType.STREAM_3 : RdbType.STREAM_2));
        for (int from = 0; from < entries.size(); from += NODE_ENTRIES) {
            // The id of a node is written as a string of 16 bytes.
            writeFixedWidthId(entries.get(from).id(), out.u8(StreamId.BYTES));
            DumpWriter.writeText(node(entries.subList(from, Math.min(entries.size(), from + NODE_ENTRIES))), out);
        }
        DumpWriter.writeLength(entries.size(), out);
        writeId(stream.lastId(), out);
        writeId(entries.isEmpty() ? StreamId.ZERO : entries.getFirst().id(), out);
        writeId(stream.deletedIdMax(), out);
        DumpWriter.writeLength(stream.entriesAdded(), out);
        DumpWriter.writeLength(stream.groups().size(), out);
        stream.groups().forEach(group -> writeGroup(group, withActiveTimes, out));
    }

    private static Value node(List<StreamContent.Entry> entries) {
        StreamId base = entries.getFirst().id();
        List<Value> fields = everyOtherValue(entries.getFirst(), 0);
        // The header: live entries, deleted entries, the field names of the first entry, and a terminating 0.
        ListpackWriter node = new ListpackWriter()
                .number(entries.size())
                .number(0)
                .number(fields.size())
                .texts(fields)
                .number(0);
        for (StreamContent.Entry entry : entries) {
            int countBefore = node.count();
            boolean hasSameFields = fields.equals(everyOtherValue(entry, 0));
            node.number(hasSameFields ? StreamReader.SAME_FIELDS : 0)
                    .number(entry.id().millis() - base.millis())
                    .number(entry.id().sequence() - base.sequence());
            if (hasSameFields) {
                node.texts(everyOtherValue(entry, 1));
            } else {
                node.number(entry.fieldsAndValues().size() / 2).texts(entry.fieldsAndValues());
            }
            node.number(node.count() - countBefore);
        }
        return node.finish();
    }

    /// Returns the field names of an entry if `from` is 0, and its values if `from` is 1.
    private static List<Value> everyOtherValue(StreamContent.Entry entry, int from) {
        return IntStream.range(0, entry.fieldsAndValues().size() / 2)
                .mapToObj(i -> entry.fieldsAndValues().get(from + 2 * i))
                .toList();
    }

    private static void writeGroup(StreamContent.Group group, boolean withActiveTimes, BytesWriter out) {
        DumpWriter.writeText(group.name(), out);
        writeId(group.lastId(), out);
        DumpWriter.writeLength(group.entriesRead(), out);
        List<StreamContent.Pending> pending = group.consumers().stream()
                .flatMap(item -> item.pending().stream())
                .toList();
        DumpWriter.writeLength(pending.size(), out);
        for (StreamContent.Pending item : pending) {
            writeFixedWidthId(item.id(), out);
            DumpWriter.writeLength(item.count(), out.i64(Long.reverseBytes(item.deliveredMillis())));
        }
        DumpWriter.writeLength(group.consumers().size(), out);
        for (StreamContent.Consumer consumer : group.consumers()) {
            DumpWriter.writeText(consumer.name(), out);
            out.i64(Long.reverseBytes(consumer.seenMillis()));
            if (withActiveTimes) {
                out.i64(Long.reverseBytes(consumer.activeMillis()));
            }
            DumpWriter.writeLength(consumer.pending().size(), out);
            consumer.pending().forEach(item -> writeFixedWidthId(item.id(), out));
        }
    }

    private static void writeId(StreamId id, BytesWriter out) {
        DumpWriter.writeLength(id.millis(), out);
        DumpWriter.writeLength(id.sequence(), out);
    }

    private static void writeFixedWidthId(StreamId id, BytesWriter out) {
        out.i64(id.millis()).i64(id.sequence());
    }
}
