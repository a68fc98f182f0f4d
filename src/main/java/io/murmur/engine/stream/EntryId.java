package io.murmur.engine.stream;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Element;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The id of an entry. Both numbers are unsigned.
record EntryId(long millis, long sequence) {
    static final int BYTES = 2 * Long.BYTES;
    static final EntryId MIN = new EntryId(0, 0);
    static final EntryId MAX = new EntryId(-1, -1);

    private static final int TEXT_BYTES_MAX = 127;

    /// The id at argument `index`. Its sequence number is 0 if it has none.
    static EntryId at(Request request, int index) {
        return parse(textAt(request, index), 0);
    }

    /// The same; null if the argument is no id.
    static @Nullable EntryId orNullAt(Request request, int index) {
        return parseOrNull(textAt(request, index), 0);
    }

    /// The ids from argument `from` to the last one.
    static List<EntryId> allFrom(Request request, int from) {
        return IntStream.range(from, request.size())
                .mapToObj(index -> at(request, index))
                .toList();
    }

    /// The first id of a range: `-`, `+`, an id, or `(` and the id before it.
    static EntryId startAt(Request request, int index) {
        String text = textAt(request, index);
        if (!text.startsWith("(")) {
            return parseBound(text, 0);
        }
        EntryId before = parse(text.substring(1), 0);
        if (before.equals(MAX)) {
            throw new CommandError("invalid start ID for the interval");
        }
        return before.next();
    }

    /// The last id of a range.
    static EntryId endAt(Request request, int index) {
        String text = textAt(request, index);
        if (!text.startsWith("(")) {
            return parseBound(text, -1);
        }
        EntryId behind = parse(text.substring(1), -1);
        if (behind.equals(MIN)) {
            throw new CommandError("invalid end ID for the interval");
        }
        return new EntryId(behind.millis - (behind.sequence == 0 ? 1 : 0), behind.sequence - 1);
    }

    /// Enough of an argument to see whether it is an id.
    static String textAt(Request request, int index) {
        return new String(
                request.at(index),
                0,
                Math.min(request.at(index).length, TEXT_BYTES_MAX + 2),
                StandardCharsets.US_ASCII);
    }

    /// An id, `-` or `+`.
    static EntryId parseBound(String text, long sequenceIfNone) {
        return text.equals("-") ? MIN : text.equals("+") ? MAX : parse(text, sequenceIfNone);
    }

    static EntryId parse(String text, long sequenceIfNone) {
        EntryId id = parseOrNull(text, sequenceIfNone);
        if (id == null) {
            throw new CommandError("Invalid stream ID specified as stream command argument");
        }
        return id;
    }

    private static @Nullable EntryId parseOrNull(String text, long sequenceIfNone) {
        int dash = text.indexOf('-');
        try {
            return text.length() > TEXT_BYTES_MAX
                    ? null
                    : new EntryId(
                            Long.parseUnsignedLong((dash < 0 ? text : text.substring(0, dash)).stripLeading()),
                            dash < 0
                                    ? sequenceIfNone
                                    : Long.parseUnsignedLong(
                                            text.substring(dash + 1).stripLeading()));
        } catch (NumberFormatException _) {
            return null;
        }
    }

    static EntryId readFrom(BytesReader in) {
        return new EntryId(in.i64(), in.i64());
    }

    /// The id with which the name of an element ends.
    static EntryId of(Element element) {
        return readFrom(new BytesReader(element.name(), element.name().length - BYTES, BYTES));
    }

    /// Bytes in the order of the ids.
    byte[] bytes() {
        return new BytesWriter(BYTES).i64(millis).i64(sequence).toByteArray();
    }

    EntryId next() {
        return new EntryId(millis + (sequence == -1 ? 1 : 0), sequence + 1);
    }

    boolean isBefore(EntryId other) {
        return millis == other.millis
                ? Long.compareUnsigned(sequence, other.sequence) < 0
                : Long.compareUnsigned(millis, other.millis) < 0;
    }

    String text() {
        return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
    }

    Reply shown() {
        return Reply.bulk(text());
    }
}
