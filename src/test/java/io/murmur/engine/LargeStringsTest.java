package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests strings that are split into chunks: the replies of commands, and how many bytes the commands read and write.
@Execution(ExecutionMode.CONCURRENT)
final class LargeStringsTest {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    private static final Reply TOO_LONG = Reply.error("string exceeds maximum allowed size (proto-max-bulk-len)");

    private final MemoryKeys keys = new MemoryKeys(4 * MIB);
    private final Random random = new Random(1);

    /// The expected value of the key `s`.
    private byte[] model = {1};

    private static Request request(Object... words) {
        return Request.ofBytes(Arrays.stream(words)
                .map(word -> word instanceof byte[] bytes
                        ? bytes
                        : Value.of(word.toString()).bytes())
                .toArray(byte[][]::new));
    }

    private Reply run(Object... words) {
        return keys.run(request(words), Client.forDatabase(0));
    }

    private byte[] bytes(Object... words) {
        return assertInstanceOf(Reply.Bulk.class, run(words)).bytes();
    }

    private long number(Object... words) {
        return assertInstanceOf(Reply.Int.class, run(words)).value();
    }

    private byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void behavesLikeAnArrayOfBytes(int seed) {
        random.setSeed(seed);
        run("SET", "s", model.clone());
        for (int step = 0; step < 600; step++) {
            // Some seeds begin in a cluster that is still being upgraded.
            keys.splitStrings(step >= seed % 2 * 100);
            changeAtRandom();
            compareARange();
        }
        assertArrayEquals(model, bytes("GET", "s"));
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    /// Returns a random offset, which is often at the boundary of a chunk.
    private int offset() {
        return Math.max(0, 4 * KIB * random.nextInt(80) + (random.nextBoolean() ? random.nextInt(-2, 3) : 1_000));
    }

    /// Returns random bytes, all zeros or all ones.
    private byte[] part(int lengthMax) {
        byte[] part = noise(1 + random.nextInt(random.nextBoolean() ? 4 : lengthMax));
        if (random.nextInt(3) > 0) {
            Arrays.fill(part, (byte) -random.nextInt(2));
        }
        return part;
    }

    private void changeAtRandom() {
        int at = offset();
        switch (random.nextInt(12)) {
            case 0 -> {
                model = part(300 * KIB);
                Arrays.fill(model, 0, Math.min(model.length, random.nextInt(10 * KIB)), (byte) 0);
                run("SET", "s", model.clone());
            }
            case 1 -> {
                byte[] part = part(20 * KIB);
                overwrite(model.length, part);
                assertEquals(model.length, number("APPEND", "s", part));
            }
            case 2 -> {
                run("COPY", "s", "t", "REPLACE");
                run("SETRANGE", "s", at, "only in the original");
                run("RENAME", "t", "s");
            }
            case 3, 4 -> {
                byte[] field = noise(2);
                int before = byteAt(at) << 8 | byteAt(at + 1);
                overwrite(at, field);
                assertEquals(
                        Reply.array(Reply.number(before)),
                        run("BITFIELD", "s", "SET", "u16", 8 * at, byteAt(at) << 8 | byteAt(at + 1)));
            }
            case 5, 6, 7 -> {
                int place = 8 * at + random.nextInt(8);
                int bit = random.nextInt(2);
                assertEquals(bitAt(place), number("SETBIT", "s", place, bit));
                overwrite(at, new byte[] {(byte) (byteAt(at) ^ ((bitAt(place) ^ bit) << (7 - place % 8)))});
            }
            default -> {
                byte[] part = part(60 * KIB);
                overwrite(at, part);
                assertEquals(model.length, number("SETRANGE", "s", at, part));
            }
        }
    }

    private void overwrite(int at, byte[] part) {
        model = Arrays.copyOf(model, Math.max(model.length, at + part.length));
        System.arraycopy(part, 0, model, at, part.length);
    }

    private int byteAt(int at) {
        return at < model.length ? model[at] & 0xFF : 0;
    }

    private int bitAt(int place) {
        return (byteAt(place / 8) >> (7 - place % 8)) & 1;
    }

    private void compareARange() {
        assertEquals(model.length, number("STRLEN", "s"));
        int first = 8 * Math.min(offset(), model.length - 1) + random.nextInt(8);
        int last = Math.min(first + random.nextInt(random.nextBoolean() ? 50 : 300_000), 8 * model.length - 1);
        assertArrayEquals(
                Arrays.copyOfRange(model, first / 8, last / 8 + 1), bytes("GETRANGE", "s", first / 8, last / 8));
        assertEquals(bitAt(first), number("GETBIT", "s", first));
        int count = 0;
        int[] firstOf = {-1, -1};
        for (int place = last; place >= first; place--) {
            count += bitAt(place);
            firstOf[bitAt(place)] = place;
        }
        assertEquals(count, number("BITCOUNT", "s", first, last, "BIT"));
        assertEquals(firstOf[0], number("BITPOS", "s", 0, first, last, "BIT"));
        assertEquals(firstOf[1], number("BITPOS", "s", 1, first, last, "BIT"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SETBIT s 9000001 1",
                "GETBIT s 9000001",
                "BITFIELD s INCRBY u8 #2000000 1",
                "SETRANGE s 3000000 abc",
                "GETRANGE s 3000000 3000100",
                "APPEND s abc",
                "BITCOUNT s 3000000 3000100",
                "BITPOS s 1 3000000 3000100",
            })
    void touchesOneChunk(String command) {
        run("SET", "s", noise(4 * MIB), "EX", 1_000);
        assertFalse(keys.run(command.split(" ", -1)) instanceof Reply.Failure);
        assertCost(70 * KIB);
        assertTrue(number("TTL", "s") > 0);
    }

    @Test
    void writesSmallChunksFromTheSecondChangeOn() {
        run("SET", "s", noise(4 * MIB));
        run("SETRANGE", "s", 3_000_000, "abc");
        run("SETRANGE", "s", 3_010_000, "abc");
        assertCost(6 * KIB);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"STRLEN s", "EXPIRE s 5", "PERSIST s", "TTL s", "TYPE s", "EXISTS s", "RENAME s t", "DEL s"})
    void touchesNoChunk(String command) {
        run("SET", "s", noise(4 * MIB), "EX", 1_000);
        assertFalse(keys.run(command.split(" ", -1)) instanceof Reply.Failure);
        assertCost(2 * KIB);
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    private void assertCost(long bytesMax) {
        assertTrue(keys.last().changedBytes() <= bytesMax, keys.last().changedBytes() + " bytes were written");
        assertTrue(keys.readBytes() <= bytesMax, keys.readBytes() + " bytes were read");
    }

    @Test
    void servesADenseBitmapThatIsLargerThanAnyValue() {
        byte[] ones = new byte[4 * MIB];
        Arrays.fill(ones, (byte) -1);
        for (int i = 0; i < 16; i++) {
            run("APPEND", "s", ones);
        }
        assertEquals(1, number("SETBIT", "s", 500_000_000, 0));
        assertCost(6 * KIB);
        assertTrue(keys.last().changes().containsKey(Key.of("s")), "WATCH compares the row of the key");
        assertEquals(0, number("SETBIT", "s", 500_000_000, 0));
        assertEquals(0, keys.last().changedBytes());
        assertEquals(8L * 64 * MIB - 1, number("BITCOUNT", "s"));
        assertEquals(500_000_000, number("BITPOS", "s", 0));
    }

    @Test
    void storesNoZeros() {
        assertEquals(0, number("SETBIT", "s", (1L << 32) - 1, 1));
        assertEquals(512 * MIB, number("STRLEN", "s"));
        assertEquals(1, number("BITCOUNT", "s"));
        assertEquals(TOO_LONG, run("APPEND", "s", "x"));
        assertEquals(TOO_LONG, run("SETRANGE", "s", Long.MAX_VALUE, "x"));
        assertTrue(keys.storedBytes() < 5 * KIB);

        assertEquals(1, number("SETBIT", "s", (1L << 32) - 1, 0));
        run("SET", "zeros", new byte[MIB]);
        assertTrue(keys.storedBytes() < KIB);
        assertEquals(512 * MIB, number("STRLEN", "s"));
        assertArrayEquals(new byte[MIB], bytes("GET", "zeros"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET s", "GETDEL s", "GETRANGE s 0 -1", "MGET s", "DUMP s", "BITOP NOT t s", "LCS s s"})
    void errorNamesReadSizeLimit(String command) {
        run("SETRANGE", "s", 16 * MIB - 1, "x");
        assertEquals(16 * MIB, bytes("GET", "s").length);
        run("APPEND", "s", "x");
        Aborted refusal = assertThrows(Aborted.class, () -> keys.run(command.split(" ", -1)));
        assertTrue(String.valueOf(refusal.getMessage()).contains("16777216 (murmur.redis.value-bytes-max)"));
    }

    @Test
    void genericCommandsTreatChunkedValueAsString() {
        byte[] text = noise(130 * KIB);
        run("SET", "w1", text);
        run("RPUSH", "list", "1");
        assertEquals(Reply.array(Reply.bulk(text), Replies.NULL), run("SORT", "list", "GET", "w*", "GET", "w*->f"));
        assertEquals(Reply.bulk("raw"), run("OBJECT", "ENCODING", "w1"));
        assertEquals(text.length, (double) number("MEMORY", "USAGE", "w1", "SAMPLES", 0), KIB);
        assertEquals(Reply.array(Reply.bulk("0"), Reply.texts(List.of("w1"))), run("SCAN", 0, "TYPE", "string"));
        run("SET", "short", Arrays.copyOf(text, 5));
        assertEquals(5, number("LCS", "w1", "short", "LEN"));
    }

    @Test
    void writesOldFormatUntilAllNodesAreUpgraded() {
        keys.splitStrings(false);
        run("SET", "s", noise(MIB));
        run("SETBIT", "s", 8 * 2 * MIB, 1);
        run("EXPIRE", "s", 1_000);
        Reply aboveSetting = Reply.error("string exceeds maximum allowed size (murmur.redis.value-bytes-max)");
        assertEquals(aboveSetting, run("SETBIT", "s", 8 * 4 * MIB, 1));
        assertEquals(aboveSetting, run("SETRANGE", "s", 4 * MIB, "x"));
        assertEquals(TOO_LONG, run("SETRANGE", "s", 512 * MIB, "x"));
        assertEquals(
                Reply.error("Insufficient memory, transient memory for LCS exceeds murmur.redis.value-bytes-max"),
                run("LCS", "s", "missing"));
        assertEquals(Set.of(Key.of("s")), keys.rowsAfterExpiry());
        assertInstanceOf(Content.Text.class, itemOf("s").content());
    }

    private Item itemOf(String key) {
        return Objects.requireNonNull(keys.open().find(Key.of(key)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETBIT s 0 1", "APPEND s x", "EXPIRE s 2000", "RENAME s t"})
    void splitsAStringOfAnEarlierReleaseAtItsFirstChange(String command) {
        byte[] text = noise(MIB);
        text[0] = 0;
        keys.splitStrings(false);
        run("SET", "s", text, "EX", 1_000);
        keys.splitStrings(true);

        keys.run(command.split(" ", -1));
        assertEquals(command.startsWith("RENAME") ? 3 : 1, keys.last().notices().size());
        String key = command.startsWith("RENAME") ? "t" : "s";
        assertTrue(itemOf(key).expires());
        assertArrayEquals(Arrays.copyOfRange(text, 1, MIB), bytes("GETRANGE", key, 1, MIB - 1));
        run("PERSIST", key);
        assertCost(KIB);
    }

    @Test
    void countsStringOnceWhenRenameSplitsIt() {
        keys.splitStrings(false);
        run("SET", "s", noise(17 * MIB));
        keys.splitStrings(true);
        run("RENAME", "s", "t");
        assertEquals(Reply.number(17 * MIB), keys.run("STRLEN", "t"));
    }

    @Test
    void freesTheChunksOfAStringThatExpires() {
        run("SET", "s", noise(MIB), "PXAT", 1);
        assertEquals(1, keys.rowsAfterExpiry().size(), "only the number of the last page stays");
    }

    @Test
    void logsOnlyTheLastValueOfATransaction() {
        Workspace transaction = keys.open();
        Engine engine = new Engine(MIB);
        byte[] text = noise(MIB);
        for (int i = 0; i < 40; i++) {
            engine.run(request("SET", "s", text), transaction, Client.forDatabase(0));
        }
        assertTrue(transaction.changedBytes() < 2 * MIB);
        keys.commit(transaction);
        assertArrayEquals(text, bytes("GET", "s"));
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }
}
