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
        String text = line();
        if (text.isEmpty() || depth > DEPTH_MAX) {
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
        line();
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
