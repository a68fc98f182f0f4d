package io.murmur.resp;

import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Encodes replies as RESP2 or RESP3.
///
/// RESP2 has no types for maps, sets, booleans, doubles or null. In RESP2, maps and sets are therefore sent as
/// arrays, booleans as 1 or 0, doubles as bulk strings, and null as the null bulk string.
///
/// Line breaks in status replies and errors are replaced with spaces, because a line break would end the reply.
public final class ReplyEncoder {

    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] OK = ascii("+OK\r\n");
    private static final byte[] RESP2_NULL = ascii("$-1\r\n");
    private static final byte[] RESP2_NULL_ARRAY = ascii("*-1\r\n");
    private static final byte[] RESP3_NULL = ascii("_\r\n");
    private static final byte[] TRUE = ascii("#t\r\n");
    private static final byte[] FALSE = ascii("#f\r\n");
    private static final byte[] VERBATIM_PREFIX = ascii("txt:");
    private static final int DEPTH_MAX = 16;

    /// The length of a marker, a sign, 19 digits and the line end.
    private static final int HEADER_BYTES_MAX = 23;

    /// The longest bulk string that is cheaper to assemble first than to pass to the sink in three parts.
    private static final int ASSEMBLED_BYTES_MAX = 256;

    private static final int ASSEMBLED_HEADER_BYTES = "$256\r\n".length();

    private ReplyEncoder() {}

    /// Returns the encoded bytes of one reply. Intended for tests and constants.
    public static byte[] encode(Reply reply, RespVersion version) {
        BytesWriter writer = new BytesWriter(64 + (int) Replies.estimateBytes(reply));
        write(reply, version, new ByteSink() {
            @Override
            public void put(int value) {
                writer.u8(value);
            }

            @Override
            public void put(byte[] bytes, int offset, int length) {
                writer.raw(bytes, offset, length);
            }
        });
        return writer.toByteArray();
    }

    /// Writes `reply` to `sink`.
    public static void write(Reply reply, RespVersion version, ByteSink sink) {
        write(reply, version, sink, DEPTH_MAX);
    }

    private static void write(Reply reply, RespVersion version, ByteSink sink, int remainingDepth) {
        if (remainingDepth == 0) {
            throw new IllegalArgumentException("a reply nests deeper than " + DEPTH_MAX);
        }
        boolean isResp3 = version == RespVersion.RESP3;
        switch (reply) {
            case Reply.Bulk bulk -> bulk('$', bulk.bytes(), sink);
            case Reply.Simple(var text) -> writeSimple(text, sink);
            case Reply.Failure failure -> writeLine('-', failure.text(), sink);
            case Reply.Int(var value) -> writeHeader(':', value, sink);
            case Reply.Real real when isResp3 -> writeLine(',', real.text(), sink);
            case Reply.Real real -> bulk('$', ascii(real.text()), sink);
            case Reply.Bool(var value) when isResp3 -> put(value ? TRUE : FALSE, sink);
            case Reply.Bool(var value) -> writeHeader(':', value ? 1 : 0, sink);
            case Reply.Null() -> put(isResp3 ? RESP3_NULL : RESP2_NULL, sink);
            case Reply.NullArray() -> put(isResp3 ? RESP3_NULL : RESP2_NULL_ARRAY, sink);
            case Reply.Verbatim(var text) -> writeVerbatim(text, isResp3, sink);
            case Reply.Array(var elements) ->
                elements('*', elements.size(), elements).write(version, sink, remainingDepth);
            case Reply.Set(var elements) ->
                elements(isResp3 ? '~' : '*', elements.size(), elements).write(version, sink, remainingDepth);
            case Reply.Map(var elements) ->
                elements(isResp3 ? '%' : '*', isResp3 ? elements.size() / 2 : elements.size(), elements)
                        .write(version, sink, remainingDepth);
        }
    }

    /// An array, set or map that is ready to be written: its type marker, the count for its header, and its
    /// elements.
    private record Elements(char marker, int count, List<Reply> replies) {
        void write(RespVersion version, ByteSink sink, int remainingDepth) {
            writeHeader(marker, count, sink);
            for (Reply element : replies) {
                ReplyEncoder.write(element, version, sink, remainingDepth - 1);
            }
        }
    }

    private static Elements elements(char marker, int count, List<Reply> replies) {
        return new Elements(marker, count, replies);
    }

    private static void writeSimple(String text, ByteSink sink) {
        if (text.equals("OK")) {
            put(OK, sink);
        } else {
            writeLine('+', text, sink);
        }
    }

    private static void writeLine(char marker, String text, ByteSink sink) {
        sink.put(marker);
        byte[] bytes = ReplyText.encode(text);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\r' || bytes[i] == '\n') {
                bytes[i] = ' ';
            }
        }
        put(bytes, sink);
        put(LINE_END, sink);
    }

    private static void writeVerbatim(String text, boolean isResp3, ByteSink sink) {
        byte[] bytes = ReplyText.encode(text);
        if (!isResp3) {
            bulk('$', bytes, sink);
            return;
        }
        writeHeader('=', bytes.length + VERBATIM_PREFIX.length, sink);
        put(VERBATIM_PREFIX, sink);
        put(bytes, sink);
        put(LINE_END, sink);
    }

    private static void bulk(char marker, byte[] bytes, ByteSink sink) {
        if (bytes.length > ASSEMBLED_BYTES_MAX) {
            writeHeader(marker, bytes.length, sink);
            put(bytes, sink);
            put(LINE_END, sink);
            return;
        }
        byte[] whole = new byte[ASSEMBLED_HEADER_BYTES + bytes.length + LINE_END.length];
        int start = fillHeader(marker, bytes.length, whole, ASSEMBLED_HEADER_BYTES);
        System.arraycopy(bytes, 0, whole, ASSEMBLED_HEADER_BYTES, bytes.length);
        whole[whole.length - 2] = '\r';
        whole[whole.length - 1] = '\n';
        sink.put(whole, start, whole.length - start);
    }

    /// Writes a line with a number. It is assembled first, because each call of the sink checks its buffer.
    private static void writeHeader(char marker, long number, ByteSink sink) {
        byte[] line = new byte[HEADER_BYTES_MAX];
        int start = fillHeader(marker, number, line, line.length);
        sink.put(line, start, line.length - start);
    }

    /// Puts a line with a number right before `end`, and returns where it starts.
    private static int fillHeader(char marker, long number, byte[] line, int end) {
        int start = end;
        line[--start] = '\n';
        line[--start] = '\r';
        long rest = number;
        do {
            line[--start] = (byte) ('0' + Math.abs(rest % 10));
            rest /= 10;
        } while (rest != 0);
        if (number < 0) {
            line[--start] = '-';
        }
        line[--start] = (byte) marker;
        return start;
    }

    private static void put(byte[] bytes, ByteSink sink) {
        sink.put(bytes, 0, bytes.length);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
