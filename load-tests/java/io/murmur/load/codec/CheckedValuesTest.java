package io.murmur.load.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;

final class CheckedValuesTest {

    private static final KeySpace SPACE = new KeySpace(1_000, CheckedValues.VALUE_BYTES);

    private final CheckedValues codec = new CheckedValues(SPACE, key -> key + 1);
    private final ByteBuffer out = ByteBuffer.allocate(1_000);

    @Test
    void acceptsValueThatItWroteToTheChosenKey() {
        codec.encode(Operation.SET, 6, out);
        String set = new String(out.array(), 0, out.position(), StandardCharsets.ISO_8859_1);
        assertTrue(set.contains("key:000000000007"), set);
        assertEquals(Reply.DONE, replyToGet(6, set.substring(set.indexOf("$100"))));
    }

    @Test
    void acceptsLoadedValue() {
        String mset = new String(CheckedValues.mset(SPACE, 7, 8), StandardCharsets.ISO_8859_1);
        assertTrue(mset.startsWith("*3\r\n$4\r\nMSET\r\n$16\r\nkey:000000000007\r\n$100\r\n"), mset);
        assertEquals(Reply.DONE, replyToGet(6, mset.substring(mset.indexOf("$100"))));
    }

    @Test
    void refusesValueOfAnotherKeyOrDamagedValue() {
        byte[] value = CheckedValues.value(7, 42, CheckedValues.VALUE_BYTES);
        assertEquals(Reply.REFUSED, replyToGet(7, bulk(value)));
        assertEquals("wrong value of key 8", codec.refusal());
        value[99]++;
        assertEquals(Reply.REFUSED, replyToGet(6, bulk(value)));
        assertEquals(Reply.REFUSED, replyToGet(6, "$2\r\nno\r\n"));
        assertEquals(Reply.MISSING, replyToGet(6, "$-1\r\n"));
    }

    @Test
    void loadedValuesDoNotCompress() {
        byte[] mset = CheckedValues.mset(SPACE, 0, 1_000);
        try (Deflater deflater = new Deflater()) {
            deflater.setInput(mset);
            deflater.finish();
            assertTrue(deflater.deflate(new byte[mset.length]) >= 1_000 * CheckedValues.VALUE_BYTES);
        }
    }

    private Reply replyToGet(long key, String reply) {
        codec.encode(Operation.GET, key, out);
        return codec.decode(ByteBuffer.wrap(reply.getBytes(StandardCharsets.ISO_8859_1)), out);
    }

    private static String bulk(byte[] value) {
        return "$100\r\n" + new String(value, StandardCharsets.ISO_8859_1) + "\r\n";
    }
}
