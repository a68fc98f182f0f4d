package io.murmur.load.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;

/// A codec for the Redis commands SET and GET whose values can be verified. The values never repeat, so they do not
/// compress.
///
/// A value starts with a random seed. Its other bytes are derived from the seed and the key. A GET that returns a
/// damaged value, or the value of another key, counts as rejected. An outdated value is not detected.
public final class CheckedValues implements Codec {

    public static final int VALUE_BYTES = 100;

    private static final int LINE_END_BYTES = 2;

    private final Codec codec;
    private final int valueBytes;
    private final int rightReplyBytes;
    private final LongUnaryOperator choice;
    private final SplittableRandom random = new SplittableRandom();
    private boolean isRead;
    private long key;
    private String refusal = "";

    /// @param space a key space whose values have [#VALUE_BYTES] bytes
    /// @param choice maps the generator's key to the key that is sent
    public CheckedValues(KeySpace space, LongUnaryOperator choice) {
        this.codec = new RespCodec(space, 0, 0);
        this.choice = choice;
        this.valueBytes = space.valueBytes();
        this.rightReplyBytes = ("$" + valueBytes).length() + valueBytes + 2 * LINE_END_BYTES;
    }

    /// Returns an MSET command for the keys from `from` (inclusive) to `until` (exclusive).
    public static byte[] mset(KeySpace space, long from, long until) {
        int count = Math.toIntExact(until - from);
        byte[] head = ascii("*" + (1 + 2 * count) + "\r\n$4\r\nMSET");
        byte[] beforeKey = ascii("\r\n$" + KeySpace.KEY_BYTES + "\r\n");
        byte[] beforeValue = ascii("\r\n$" + space.valueBytes() + "\r\n");
        int pairBytes = beforeKey.length + KeySpace.KEY_BYTES + beforeValue.length + space.valueBytes();
        ByteBuffer out = ByteBuffer.allocate(head.length + count * pairBytes + LINE_END_BYTES);
        SplittableRandom seeds = new SplittableRandom();
        out.put(head);
        for (long key = from; key < until; key++) {
            space.putKey(key, out.put(beforeKey));
            out.put(beforeValue).put(value(key, seeds.nextLong(), space.valueBytes()));
        }
        return out.put(ascii("\r\n")).array();
    }

    static byte[] value(long key, long seed, int length) {
        byte[] value = new byte[length];
        new SplittableRandom(seed ^ key).nextBytes(value);
        return ByteBuffer.wrap(value).putLong(seed).array();
    }

    @Override
    public void open(ByteBuffer out) {
        codec.open(out);
    }

    @Override
    public void encode(Operation operation, long proposed, ByteBuffer out) {
        key = choice.applyAsLong(proposed);
        isRead = operation != Operation.SET;
        codec.encode(operation, key, out);
        if (!isRead) {
            out.put(valueStart(out), value(key, random.nextLong(), valueBytes));
        }
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        int start = in.position();
        Reply reply = codec.decode(in, out);
        refusal = codec.refusal();
        if (isRead && reply == Reply.DONE && in.position() > start && !isRight(in, in.position() - start)) {
            refusal = "wrong value of key " + key;
            return Reply.REFUSED;
        }
        return reply;
    }

    private boolean isRight(ByteBuffer in, int replyBytes) {
        if (replyBytes != rightReplyBytes) {
            return false;
        }
        ByteBuffer found = in.slice(valueStart(in), valueBytes);
        return found.equals(ByteBuffer.wrap(value(key, found.getLong(0), valueBytes)));
    }

    /// Returns the position of the value that was last written to or read from the buffer.
    private int valueStart(ByteBuffer buffer) {
        return buffer.position() - LINE_END_BYTES - valueBytes;
    }

    @Override
    public String refusal() {
        return refusal;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
