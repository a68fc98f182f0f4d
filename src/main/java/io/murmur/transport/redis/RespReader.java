package io.murmur.transport.redis;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Parses the Redis protocol (RESP2) from a stream, and counts the bytes that it has consumed. Not thread-safe.
public final class RespReader {

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LINE_BYTES_MAX = 128 << 10;
    private static final int DEPTH_MAX = 32;
    private static final int LENGTH_DIGITS_MAX = 9;

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int bufferPosition;
    private int bufferEnd;
    private long bytesReceived;

    public RespReader(InputStream in) {
        this.in = in;
    }

    /// Returns the number of bytes consumed from the stream.
    public long position() {
        return bytesReceived - (bufferEnd - bufferPosition);
    }

    /// Reads a reply. It also reads the commands of a replication stream, which are encoded as arrays.
    public Reply readReply() throws IOException {
        return readReply(0);
    }

    private Reply readReply(int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw protocolError();
        }
        fillIfEmpty();
        byte type = buffer[bufferPosition];
        int length = type == '$' || type == '*' ? takeBufferedLength() : -1;
        if (length >= 0) {
            return type == '$' ? readBulkString(length) : readArray(length, depth);
        }
        String text = line();
        if (text.isEmpty()) {
            throw protocolError();
        }
        String payload = text.substring(1);
        return switch (text.charAt(0)) {
            case '+' -> new Reply.Simple(payload);
            case '-' -> parseError(payload);
            case ':' -> Reply.number(parseNumber(payload));
            case '$' -> readBulkString(parseNumber(payload));
            case '*' -> readArray(parseNumber(payload), depth);
            default -> throw protocolError();
        };
    }

    /// Consumes the header of a string or an array without creating a string, because most lines are such headers.
    /// Returns -1 and consumes nothing, unless the buffer has the whole header, and its length is plain digits.
    private int takeBufferedLength() {
        int first = bufferPosition + 1;
        int at = first;
        int length = 0;
        while (at < bufferEnd && at - first < LENGTH_DIGITS_MAX && buffer[at] >= '0' && buffer[at] <= '9') {
            length = 10 * length + (buffer[at++] - '0');
        }
        return at > first && takeLineEndAt(at) ? length : -1;
    }

    /// Consumes the buffer up to and including a CR LF at `index`. Returns false if there is none.
    private boolean takeLineEndAt(int index) {
        boolean isThere = index + 1 < bufferEnd && buffer[index] == '\r' && buffer[index + 1] == '\n';
        if (isThere) {
            bufferPosition = index + 2;
        }
        return isThere;
    }

    private static ProtocolException protocolError() {
        return new ProtocolException("the reply is not in the Redis protocol");
    }

    private static long parseNumber(String text) throws ProtocolException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw protocolError();
        }
    }

    private static Reply parseError(String text) {
        String[] parts = text.split(" ", 2);
        return new Reply.Failure(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    private Reply readBulkString(long length) throws IOException {
        if (length < 0) {
            return Replies.NULL;
        } else if (length > Runtime.getRuntime().maxMemory() / 2 || length >= Integer.MAX_VALUE) {
            throw new ProtocolException("a value of " + length + " bytes needs a larger MURMUR_HEAP_MAX");
        }
        byte[] bytes = new byte[(int) length];
        for (int filled = 0; filled < bytes.length; ) {
            filled += read(bytes, filled, bytes.length - filled);
        }
        // Skip the CR LF that follows the bytes.
        if (!takeLineEndAt(bufferPosition)) {
            line();
        }
        return Reply.bulk(bytes);
    }

    private Reply readArray(long size, int depth) throws IOException {
        List<Reply> elements = new ArrayList<>();
        for (long i = 0; i < size; i++) {
            elements.add(readReply(depth + 1));
        }
        return new Reply.Array(elements);
    }

    /// Reads a line that ends with LF or CR LF, and returns it without the line ending.
    public String line() throws IOException {
        line.reset();
        while (line.size() < LINE_BYTES_MAX) {
            fillIfEmpty();
            int from = bufferPosition;
            while (bufferPosition < bufferEnd && buffer[bufferPosition] != '\n') {
                bufferPosition++;
            }
            line.write(buffer, from, bufferPosition - from);
            // The scan has stopped at a line feed. Otherwise the line continues in the next buffer.
            if (bufferPosition < bufferEnd) {
                bufferPosition++;
                String text = line.toString(StandardCharsets.UTF_8);
                return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
            }
        }
        throw protocolError();
    }

    /// Reads between 1 and `length` raw bytes, and returns the number of bytes read.
    public int read(byte[] target, int offset, int length) throws IOException {
        fillIfEmpty();
        int count = Math.min(length, bufferEnd - bufferPosition);
        System.arraycopy(buffer, bufferPosition, target, offset, count);
        bufferPosition += count;
        return count;
    }

    private void fillIfEmpty() throws IOException {
        if (bufferPosition == bufferEnd) {
            int count = in.read(buffer);
            if (count < 0) {
                throw new EOFException("the server has closed the connection");
            }
            bufferPosition = 0;
            bufferEnd = count;
            bytesReceived += count;
        }
    }
}
