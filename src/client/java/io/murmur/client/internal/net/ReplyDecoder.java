package io.murmur.client.internal.net;

import io.murmur.client.reply.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.DecoderException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes RESP3 incrementally, from bytes that may be split at any position. Not thread-safe.
final class ReplyDecoder {

    /// A reply to a command, or a push message that the server sent without a request.
    record Decoded(Reply reply, boolean isPush) {}

    private static final int LINE_BYTES_MAX = 1 << 20;
    private static final int STRING_BYTES_MAX = (512 << 20) + 1024;
    private static final int DEPTH_MAX = 32;

    /// The length of the format prefix of a verbatim string, such as `txt:`.
    private static final int FORMAT_BYTES = 4;

    /// An aggregate whose elements have not all arrived.
    private record OpenAggregate(byte type, long size, List<Reply> elements) {}

    private final Deque<OpenAggregate> openAggregates = new ArrayDeque<>();

    /// Consumes all complete elements up to the end of the next reply, and returns that reply. Returns null if more
    /// bytes are needed.
    ///
    /// @throws DecoderException if the bytes are not valid RESP
    @Nullable
    Decoded next(ByteBuf in) {
        while (in.isReadable()) {
            int start = in.readerIndex();
            byte type = in.getByte(start);
            int end = in.indexOf(start, in.writerIndex(), (byte) '\n');
            if (end < 0) {
                require(in.readableBytes() <= LINE_BYTES_MAX);
                return null;
            }
            require(end >= start + 2);
            in.readerIndex(end + 1);
            Reply reply = element(type, in, start + 1, end - 1);
            // The buffer was rewound, because the bytes of a string have not all arrived.
            if (in.readerIndex() == start) {
                return null;
            }
            Decoded complete = reply == null ? null : add(reply, type);
            if (complete != null) {
                return complete;
            }
        }
        return null;
    }

    /// Decodes one element. Returns null if the element starts an aggregate. Also returns null, and rewinds the
    /// buffer, if the element is an incomplete string.
    private @Nullable Reply element(byte type, ByteBuf in, int from, int to) {
        return switch (type) {
            case '+', ',', '(' -> Reply.string(ByteBufUtil.getBytes(in, from, to - from));
            case '-' -> Reply.error(in.toString(from, to - from, StandardCharsets.UTF_8));
            case ':' -> Reply.integer(parseLong(in, from, to));
            case '#' -> Reply.integer(in.getByte(from) == 't' ? 1 : 0);
            case '_' -> Reply.NULL;
            case '$', '=', '!' -> decodeString(type, parseLong(in, from, to), in, from - 1);
            case '*', '~', '>', '%' -> beginAggregate(type, parseLong(in, from, to));
            default -> throw notRespError();
        };
    }

    private static @Nullable Reply decodeString(byte type, long length, ByteBuf in, int start) {
        if (length == -1) {
            return Reply.NULL;
        }
        require(length >= (type == '=' ? FORMAT_BYTES : 0) && length <= STRING_BYTES_MAX);
        if (in.readableBytes() < length + 2) {
            in.readerIndex(start);
            return null;
        }
        int skipped = type == '=' ? FORMAT_BYTES : 0;
        byte[] bytes = new byte[(int) length - skipped];
        in.skipBytes(skipped).readBytes(bytes).skipBytes(2);
        return type == '!' ? Reply.error(new String(bytes, StandardCharsets.UTF_8)) : Reply.string(bytes);
    }

    private @Nullable Reply beginAggregate(byte type, long count) {
        require(count >= -1 && count <= Integer.MAX_VALUE && openAggregates.size() < DEPTH_MAX);
        if (count <= 0) {
            return count < 0 ? Reply.NULL : replyOf(type, List.of());
        }
        openAggregates.push(new OpenAggregate(type, type == '%' ? 2 * count : count, new ArrayList<>()));
        return null;
    }

    private static Reply replyOf(byte type, List<Reply> elements) {
        return type == '%' ? Reply.map(elements) : Reply.list(elements);
    }

    /// Adds an element to the innermost open aggregate, and closes every aggregate that this completes. Returns the
    /// reply if the outermost one is complete, and null otherwise.
    private @Nullable Decoded add(Reply element, byte elementType) {
        Reply reply = element;
        byte type = elementType;
        while (!openAggregates.isEmpty()) {
            OpenAggregate innermost = openAggregates.element();
            innermost.elements().add(reply);
            if (innermost.elements().size() < innermost.size()) {
                return null;
            }
            openAggregates.pop();
            type = innermost.type();
            reply = replyOf(type, innermost.elements());
        }
        return new Decoded(reply, type == '>');
    }

    private static long parseLong(ByteBuf in, int from, int to) {
        boolean isNegative = in.getByte(from) == '-';
        // Accumulate negatively, because Long.MIN_VALUE has no positive counterpart.
        long negated = 0;
        for (int index = isNegative ? from + 1 : from; index < to; index++) {
            int digit = in.getByte(index) - '0';
            require(digit >= 0 && digit <= 9);
            negated = 10 * negated - digit;
        }
        return isNegative ? negated : -negated;
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw notRespError();
        }
    }

    private static DecoderException notRespError() {
        return new DecoderException("it does not speak the Redis protocol; check the port, and whether it needs TLS");
    }
}
