package io.murmur.load.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Makes unary gRPC calls on one HTTP/2 connection, one stream at a time. Not thread-safe.
///
/// As with real clients, a repeated header takes one byte, which refers to HPACK's dynamic table. A gRPC server sends
/// a reply message only if the call succeeded, so this class does not decode header blocks. Sources: RFC 9113 4.1, 6;
/// RFC 7541 6; gRPC over HTTP2.
public final class GrpcCalls {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int PADDED = 8;

    private static final int FRAME_HEAD_BYTES = 9;
    private static final int MESSAGE_HEAD_BYTES = 5;
    private static final int PAYLOAD_BYTES_MAX = 16 * 1024;
    private static final int WINDOW_BYTES = 65_535;

    private static final byte[] PREFACE = ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");

    private final byte[] authority;
    private final ByteBuffer message = ByteBuffer.allocate(PAYLOAD_BYTES_MAX);
    private int stream = -1;
    private boolean headersKnown;
    private boolean ended = true;
    private long sendWindowBytes = WINDOW_BYTES;
    private int consumedBytes;

    public GrpcCalls(String authority) {
        this.authority = ascii(authority);
    }

    /// Writes the first bytes of the connection.
    public void open(ByteBuffer out) {
        out.put(PREFACE);
        frame(out, 0, SETTINGS, 0, 0);
    }

    /// Begins a call. The caller then writes its message, which must fit one frame.
    public void begin(String path, int messageBytes, ByteBuffer out) {
        ended = false;
        message.clear();
        stream += 2;
        putHeaders(path, out);
        sendWindowBytes -= MESSAGE_HEAD_BYTES + messageBytes;
        if (sendWindowBytes < 0) {
            throw new BrokenConnectionException("the server opened no window for the next request");
        }
        frame(out, MESSAGE_HEAD_BYTES + messageBytes, DATA, END_STREAM, stream);
        out.put((byte) 0).putInt(messageBytes);
    }

    /// Writes the headers in HPACK. `:method POST` and `:scheme http` are in the static table. The first request
    /// adds the three constant headers to the dynamic table, where the last of them gets index 62.
    private void putHeaders(String path, ByteBuffer out) {
        int start = out.position();
        frame(out, 0, HEADERS, END_HEADERS, stream);
        out.put((byte) 0x83).put((byte) 0x86);
        out.put((byte) 0x04);
        putText(ascii(path), out);
        if (headersKnown) {
            out.put((byte) 0xc0).put((byte) 0xbf).put((byte) 0xbe);
        } else {
            out.put((byte) 0x41);
            putText(authority, out);
            out.put((byte) 0x5f);
            putText(ascii("application/grpc"), out);
            out.put((byte) 0x40);
            putText(ascii("te"), out);
            putText(ascii("trailers"), out);
            headersKnown = true;
        }
        int bytes = out.position() - start - FRAME_HEAD_BYTES;
        out.put(start + 1, (byte) (bytes >> 8)).put(start + 2, (byte) bytes);
    }

    /// Consumes complete frames, and writes the replies that HTTP/2 requires.
    ///
    /// @return whether the last call has ended
    public boolean advance(ByteBuffer in, ByteBuffer out) {
        while (in.remaining() >= FRAME_HEAD_BYTES) {
            int start = in.position();
            int bytes = ((in.getShort(start) & 0xffff) << 8) | (in.get(start + 2) & 0xff);
            if (bytes > PAYLOAD_BYTES_MAX) {
                throw new BrokenConnectionException("frame of " + bytes + " bytes");
            }
            if (in.remaining() < FRAME_HEAD_BYTES + bytes) {
                break;
            }
            int payload = start + FRAME_HEAD_BYTES;
            accept(in, payload, bytes, out);
            in.position(payload + bytes);
        }
        return ended;
    }

    /// Returns the reply to the finished call, or null if the call failed. The buffer is valid until the next call
    /// begins.
    public @Nullable ByteBuffer answer() {
        int bytes = message.position() - MESSAGE_HEAD_BYTES;
        return bytes > 0 && message.getInt(1) == bytes ? message.slice(MESSAGE_HEAD_BYTES, bytes) : null;
    }

    private void accept(ByteBuffer in, int payload, int bytes, ByteBuffer out) {
        int type = in.get(payload - 6);
        int flags = in.get(payload - 5);
        int of = in.getInt(payload - 4) & 0x7fffffff;
        boolean last = (type == DATA || type == HEADERS) && (flags & END_STREAM) != 0;
        switch (type) {
            case DATA -> {
                gather(in, payload, bytes, flags);
                grantWindow(bytes, out);
            }
            case RST_STREAM -> ended |= of == stream;
            case SETTINGS -> acknowledge(out, flags, SETTINGS, in.slice(payload, 0));
            case PING -> acknowledge(out, flags, PING, in.slice(payload, bytes));
            case WINDOW_UPDATE -> sendWindowBytes += of == 0 ? in.getInt(payload) & 0x7fffffff : 0;
            case GO_AWAY -> throw new BrokenConnectionException("the server is closing the connection");
            default -> {
                // Header blocks, priorities and unknown frames can be ignored.
            }
        }
        if (last && of == stream) {
            ended = true;
        }
    }

    /// Collects a part of a message, because its prefix and its body may arrive in separate frames.
    private void gather(ByteBuffer in, int payload, int bytes, int flags) {
        if ((flags & PADDED) != 0 || bytes > message.remaining()) {
            throw new BrokenConnectionException(
                    "a message that is padded or of more than " + PAYLOAD_BYTES_MAX + " bytes");
        }
        message.put(in.slice(payload, bytes));
    }

    /// Enlarges the flow-control window of the connection, in large steps. The window of a stream is never
    /// enlarged, because each stream carries only one message.
    private void grantWindow(int bytes, ByteBuffer out) {
        consumedBytes += bytes;
        if (consumedBytes > WINDOW_BYTES / 2) {
            frame(out, 4, WINDOW_UPDATE, 0, 0);
            out.putInt(consumedBytes);
            consumedBytes = 0;
        }
    }

    private static void acknowledge(ByteBuffer out, int flags, int type, ByteBuffer payload) {
        if ((flags & ACK) == 0) {
            frame(out, payload.remaining(), type, ACK, 0);
            out.put(payload);
        }
    }

    private static void frame(ByteBuffer out, int bytes, int type, int flags, int stream) {
        out.put((byte) (bytes >> 16)).putShort((short) bytes).put((byte) type).put((byte) flags);
        out.putInt(stream);
    }

    private static void putText(byte[] text, ByteBuffer out) {
        out.put((byte) text.length).put(text);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
