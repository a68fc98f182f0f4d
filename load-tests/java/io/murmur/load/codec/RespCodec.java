package io.murmur.load.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

/// A codec for the Redis protocol. It sends SET and GET, and optionally a WAIT for replicas after each SET. A read
/// from a single server uses Murmur's KV.GET.
///
/// Source: Redis serialization protocol specification, RESP2 and RESP3.
public final class RespCodec implements Codec {

    private static final int INCOMPLETE = -1;

    private final KeySpace space;
    private final byte[] setHead;
    private final byte[] pairHead = ascii("*5\r\n$4\r\nMSET\r\n$" + KeySpace.KEY_BYTES + "\r\n");
    private final byte[] pairMiddle = ascii("\r\n$" + KeySpace.KEY_BYTES + "\r\n");
    private final byte[] setMiddle;
    private final byte[] setTail;
    private final byte[] getHead;
    private final byte[] getTail = ascii("\r\n");
    private final byte[] looseHead;
    private final byte[] looseTail = ascii("\r\n$1\r\nR\r\n$1\r\n1\r\n$4\r\nWEAK\r\n");
    private final int repliesToSet;

    private boolean writesPairs;
    /// Selects the next value. It starts at random, so that a round does not repeat the writes of the previous one.
    private long salt = ThreadLocalRandom.current().nextInt();

    private int repliesDue;
    private Reply worst = Reply.DONE;
    private String refusal = "";
    private int errorCount;

    /// @param waitForReplicas the number of replicas for a WAIT after each SET, or 0 to send no WAIT
    /// @param waitMillis the timeout of the WAIT
    public RespCodec(KeySpace space, int waitForReplicas, int waitMillis) {
        this.space = space;
        setHead = ascii("*3\r\n$3\r\nSET\r\n$" + KeySpace.KEY_BYTES + "\r\n");
        setMiddle = ascii("\r\n$" + space.valueBytes() + "\r\n");
        getHead = ascii("*2\r\n$3\r\nGET\r\n$" + KeySpace.KEY_BYTES + "\r\n");
        looseHead = ascii("*5\r\n$6\r\nKV.GET\r\n$" + KeySpace.KEY_BYTES + "\r\n");
        String replicas = Integer.toString(waitForReplicas);
        String limit = Integer.toString(waitMillis);
        setTail = ascii(
                waitForReplicas == 0
                        ? "\r\n"
                        : "\r\n*3\r\n$4\r\nWAIT\r\n$" + replicas.length() + "\r\n" + replicas + "\r\n$" + limit.length()
                                + "\r\n" + limit + "\r\n");
        repliesToSet = waitForReplicas == 0 ? 1 : 2;
    }

    /// Makes each later write an MSET of its key and the next key, which is in another slot.
    public RespCodec inPairs() {
        writesPairs = true;
        return this;
    }

    @Override
    public void open(ByteBuffer out) {
        // RESP2 needs no handshake.
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        salt++;
        worst = Reply.DONE;
        switch (operation) {
            case SET -> {
                repliesDue = repliesToSet;
                write(writesPairs ? pairHead : setHead, key, out);
                if (writesPairs) {
                    write(pairMiddle, (key + 1) % space.keys(), out);
                }
                out.put(setTail);
            }
            case GET -> ask(getHead, key, getTail, out);
            case GET_FROM_ONE -> ask(looseHead, key, looseTail, out);
        }
    }

    private void write(byte[] head, long key, ByteBuffer out) {
        out.put(head);
        space.putKey(key, out);
        out.put(setMiddle);
        space.putValue(key + salt, out);
    }

    private void ask(byte[] head, long key, byte[] tail, ByteBuffer out) {
        repliesDue = 1;
        out.put(head);
        space.putKey(key, out);
        out.put(tail);
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        while (repliesDue > 0) {
            Reply reply = next(in);
            if (reply == Reply.PENDING) {
                return reply;
            }
            worst = worst.compareTo(reply) < 0 ? reply : worst;
            repliesDue--;
        }
        return worst;
    }

    private Reply next(ByteBuffer in) {
        int start = in.position();
        int end = endOfLine(in, start);
        if (end == INCOMPLETE) {
            return Reply.PENDING;
        }
        byte kind = in.get(start);
        in.position(end + 2);
        return switch (kind) {
            case '+' -> Reply.DONE;
            // WAIT returns the number of replicas that have the write. With 0 the write is not durable.
            case ':' -> number(in, start + 1, end) > 0 ? Reply.DONE : Reply.REFUSED;
            case '_' -> Reply.MISSING;
            case '-' -> refused(in, start + 1, end);
            case '*' -> several((int) number(in, start + 1, end));
            case '$' -> bulk(in, start, number(in, start + 1, end));
            default -> throw new BrokenConnectionException("no reply starts with " + (char) kind);
        };
    }

    private Reply refused(ByteBuffer in, int start, int end) {
        byte[] sentence = new byte[end - start];
        in.get(start, sentence);
        errorCount++;
        refusal = new String(sentence, StandardCharsets.UTF_8);
        return Reply.REFUSED;
    }

    /// Returns the number of error replies so far.
    int errorCount() {
        return errorCount;
    }

    @Override
    public String refusal() {
        return refusal;
    }

    /// Treats the elements of an array as further expected replies. For a missing key, KV.GET returns no values.
    private Reply several(int parts) {
        repliesDue += parts;
        return parts == 0 ? Reply.MISSING : Reply.DONE;
    }

    private static Reply bulk(ByteBuffer in, int start, long length) {
        if (length < 0) {
            return Reply.MISSING;
        }
        if (in.remaining() < length + 2) {
            in.position(start);
            return Reply.PENDING;
        }
        in.position(in.position() + (int) length + 2);
        return Reply.DONE;
    }

    private static int endOfLine(ByteBuffer in, int start) {
        for (int index = start; index + 1 < in.limit(); index++) {
            if (in.get(index) == '\r' && in.get(index + 1) == '\n') {
                return index;
            }
        }
        return INCOMPLETE;
    }

    private static long number(ByteBuffer in, int start, int end) {
        boolean negative = in.get(start) == '-';
        long value = 0;
        for (int index = negative ? start + 1 : start; index < end; index++) {
            value = value * 10 + in.get(index) - '0';
        }
        return negative ? -value : value;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
