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

/// The id of a stream entry, written as `millis-sequence`. Both numbers are unsigned, so -1 is the greatest value.
record EntryId(long millis, long sequence) {
    static final int BYTES = 2 * Long.BYTES;
    static final EntryId MIN = new EntryId(0, 0);
    static final EntryId MAX = new EntryId(-1, -1);

    private static final int TEXT_BYTES_MAX = 127;

    /// Parses the id in argument `index`. A missing sequence number defaults to 0.
    static EntryId parseArgument(Request request, int index) {
        return parse(argumentText(request, index), 0);
    }

    /// Parses an id like [#parseArgument], but returns null if the argument is not an id.
    static @Nullable EntryId parseArgumentOrNull(Request request, int index) {
        return parseOrNull(argumentText(request, index), 0);
    }

    /// Parses all arguments from `from` onwards as ids.
    static List<EntryId> parseAll(Request request, int from) {
        return IntStream.range(from, request.size())
                .mapToObj(index -> parseArgument(request, index))
                .toList();
    }

    /// Parses the start of a range, and returns the first id in the range. The argument is `-`, `+`, an id, or `(`
    /// followed by an id to exclude.
    static EntryId parseRangeStart(Request request, int index) {
        String text = argumentText(request, index);
        if (!text.startsWith("(")) {
            return parseBound(text, 0);
        }
        EntryId excludedStart = parse(text.substring(1), 0);
        if (excludedStart.equals(MAX)) {
            throw new CommandError("invalid start ID for the interval");
        }
        return excludedStart.next();
    }

    /// Parses the end of a range, and returns the last id in the range.
    static EntryId parseRangeEnd(Request request, int index) {
        String text = argumentText(request, index);
        if (!text.startsWith("(")) {
            return parseBound(text, -1);
        }
        EntryId excluded = parse(text.substring(1), -1);
        if (excluded.equals(MIN)) {
            throw new CommandError("invalid end ID for the interval");
        }
        // Return the previous id. A sequence number of 0 wraps around and borrows from the milliseconds.
        return new EntryId(excluded.millis - (excluded.sequence == 0 ? 1 : 0), excluded.sequence - 1);
    }

    /// Returns an argument as text, truncated to a length that is enough to decide whether it is an id.
    static String argumentText(Request request, int index) {
        return new String(
                request.bytesAt(index),
                0,
                Math.min(request.bytesAt(index).length, TEXT_BYTES_MAX + 2),
                StandardCharsets.US_ASCII);
    }

    /// Parses an id, `-` or `+`.
    static EntryId parseBound(String text, long defaultSequence) {
        return text.equals("-") ? MIN : text.equals("+") ? MAX : parse(text, defaultSequence);
    }

    static EntryId parse(String text, long defaultSequence) {
        EntryId id = parseOrNull(text, defaultSequence);
        if (id == null) {
            throw new CommandError("Invalid stream ID specified as stream command argument");
        }
        return id;
    }

    private static @Nullable EntryId parseOrNull(String text, long defaultSequence) {
        int dashIndex = text.indexOf('-');
        try {
            return text.length() > TEXT_BYTES_MAX
                    ? null
                    : new EntryId(
                            Long.parseUnsignedLong(
                                    (dashIndex < 0 ? text : text.substring(0, dashIndex)).stripLeading()),
                            dashIndex < 0
                                    ? defaultSequence
                                    : Long.parseUnsignedLong(
                                            text.substring(dashIndex + 1).stripLeading()));
        } catch (NumberFormatException _) {
            return null;
        }
    }

    static EntryId readFrom(BytesReader in) {
        return new EntryId(in.i64(), in.i64());
    }

    /// Decodes the id at the end of an element's name.
    static EntryId of(Element element) {
        return readFrom(new BytesReader(element.name(), element.name().length - BYTES, BYTES));
    }

    /// Encodes this id so that the bytes sort in the same order as the ids.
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

    Reply toReply() {
        return Reply.bulk(text());
    }
}
