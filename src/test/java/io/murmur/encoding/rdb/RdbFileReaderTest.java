package io.murmur.encoding.rdb;

import static io.murmur.encoding.rdb.RdbFileWriterTest.fileOf;
import static io.murmur.encoding.rdb.RdbFileWriterTest.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Value;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RdbFileReaderTest {

    private static final Value A = Value.of("a");
    private static final DumpLimits LIMITS = new DumpLimits(1 << 20, 1_000);
    private static final StreamContent STREAM = new StreamContent(
            List.of(new StreamContent.Entry(new StreamId(1, 1), List.of(A, A))),
            new StreamId(1, 1),
            new StreamId(0, 0),
            1,
            List.of(new StreamContent.Group(
                    A,
                    new StreamId(1, 1),
                    1,
                    List.of(new StreamContent.Consumer(
                            A, 5, 5, List.of(new StreamContent.Pending(new StreamId(1, 1), 7, 1)))))));
    private static final List<DumpedKey> KEYS = List.of(
            key(0, "text", 17, new Content.Text(Value.of("x".repeat(100)))),
            key(15, "list", DumpedKey.NEVER, new Content.Items(List.of(A, A))),
            key(0, "set", DumpedKey.NEVER, elements(KeyType.SET, Value.EMPTY)),
            key(0, "hash", DumpedKey.NEVER, elements(KeyType.HASH, A)),
            key(0, "ranking", DumpedKey.NEVER, elements(KeyType.SORTED_SET, DumpReader.score(1.5))),
            key(0, "fields", 99, new Content.ExpiringHash(new TreeMap<>(Map.of(A, A)), Map.of(A, 50L))),
            key(1, "", DumpedKey.NEVER, STREAM));

    private static Content elements(KeyType type, Value value) {
        return new Content.Elements(type, new TreeMap<>(Map.of(A, value)));
    }

    /// Reads in steps of seven bytes, so that values cross the end of the buffer.
    private static List<RdbEntry> read(byte[] file, int payloadBytesMax) {
        ByteArrayInputStream in = new ByteArrayInputStream(file);
        RdbFileReader reader = new RdbFileReader(buffer -> in.read(buffer, 0, 7), payloadBytesMax);
        List<RdbEntry> entries = new ArrayList<>();
        for (RdbEntry entry = reader.next(); entry != null; entry = reader.next()) {
            entries.add(entry);
        }
        return entries;
    }

    private static List<RdbEntry> read(byte[] file) {
        return read(file, 1 << 20);
    }

    private static Content contentOf(RdbEntry entry) {
        return DumpReader.readAnyType(((RdbEntry.Stored) entry).key().payload().bytes(), LIMITS);
    }

    private static void assertRefused(String cause, byte[] file) {
        String message = String.valueOf(
                assertThrows(MalformedBytes.class, () -> read(file)).getMessage());
        assertTrue(message.contains(cause), message);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// A file without a checksum.
    private static byte[] file(String header, BytesWriter body) {
        return new BytesWriter(64)
                .raw(bytes(header))
                .append(body)
                .u8(RdbOpcode.END)
                .i64(0)
                .toByteArray();
    }

    private static BytesWriter entry(int type) {
        return new BytesWriter(64).u8(type).u8(1).u8('k');
    }

    @Test
    void readsWhatTheWriterWrites() {
        List<RdbEntry> entries = read(fileOf(KEYS));
        assertEquals(KEYS.size(), entries.size());
        for (int i = 0; i < KEYS.size(); i++) {
            DumpedKey found = ((RdbEntry.Stored) entries.get(i)).key();
            assertEquals(KEYS.get(i).key(), found.key());
            assertEquals(KEYS.get(i).expiresAt(), found.expiresAt());
            assertEquals(contentOf(new RdbEntry.Stored(KEYS.get(i))), contentOf(entries.get(i)));
        }
    }

    @Test
    void reportsKeysThatMurmurCannotHaveAndGoesOn() {
        List<RdbEntry> entries =
                read(fileOf(List.of(KEYS.getFirst(), key(16, "far", 1, new Content.Text(A)), KEYS.get(1))), 50);
        assertTrue(((RdbEntry.Foreign) entries.get(0)).reason().contains("too large"));
        assertEquals(new RdbEntry.Foreign("far (database 16)", "a database above 15"), entries.get(1));
        assertEquals(new Content.Items(List.of(A, A)), contentOf(entries.get(2)));

        // The id has nine letters of six bits. A number and a string follow it.
        BytesWriter module = entry(RdbType.MODULE).u8(0x81).i64(1L << 58).raw(new byte[] {2, 9, 5, 1, 'x', 0});
        assertEquals(
                List.of(new RdbEntry.Foreign("k", "a value of the module type BAAAAAAAA")),
                read(file("REDIS0009", module)));
    }

    @Test
    void readsTypeTwentyTwoOfValkeyInItsOwnWay() {
        BytesWriter hash = entry(RdbType.VALKEY_HASH_EXPIRING)
                .raw(new byte[] {1, 1, 'a', 1, 'a'})
                .i64(Long.reverseBytes(50));
        assertEquals(
                contentOf(new RdbEntry.Stored(KEYS.get(5))),
                contentOf(read(file("VALKEY080", hash)).getFirst()));
    }

    /// The stream is empty and has no groups. One producer has sent one id.
    @Test
    void readsTheStreamsOfRedisEight() {
        BytesWriter stream = entry(RdbType.STREAM_5)
                .raw(new byte[] {0, 0, 9, 0, 0, 0, 0, 0, 4, 0})
                .raw(new byte[] {60, 60, 1, 1, 'p', 1, 1, 'i', 9, 0, 1, 0});
        assertEquals(
                new StreamContent(List.of(), new StreamId(9, 0), new StreamId(0, 0), 4, List.of()),
                contentOf(read(file("REDIS0014", stream)).getFirst()));
    }

    @Test
    void namesWhatIsWrongWithAFile() {
        byte[] good = fileOf(KEYS);
        assertRefused("empty", new byte[0]);
        assertRefused("gzip", new byte[] {0x1f, (byte) 0x8b, 8, 0});
        assertRefused("append-only", bytes("*2\r\n$6\r\nSELECT\r\n"));
        assertRefused("not an RDB file", bytes("name,price\nbread,3\n"));
        assertRefused("continues after the end", Arrays.copyOf(good, good.length + 1));
        assertRefused("version 99 is too new", file("REDIS0099", entry(77)));
        for (int length = "REDIS".length(); length < good.length; length++) {
            assertRefused("truncated", Arrays.copyOf(good, length));
        }
    }

    @Test
    void noticesEveryChangedBit() {
        byte[] good = fileOf(KEYS);
        // A version below 5 has no checksum, but then the file continues after its end.
        for (int bit = 0; bit < good.length * Byte.SIZE; bit++) {
            byte[] bad = good.clone();
            bad[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertRefused("it ", bad);
        }
    }

    /// Without a checksum, damage reaches the readers of values too.
    @Test
    void endsWithEntriesOrAnErrorWhateverTheBytes() {
        byte[] good = fileOf(KEYS);
        Arrays.fill(good, good.length - Long.BYTES, good.length, (byte) 0);
        SplittableRandom random = new SplittableRandom(60);
        int rounds = 20_000;
        int refused = 0;
        for (int round = 0; round < rounds; round++) {
            byte[] bad = good.clone();
            for (int changes = random.nextInt(1, 5); changes > 0; changes--) {
                bad[random.nextInt(bad.length)] = (byte) random.nextInt(random.nextBoolean() ? 30 : 256);
            }
            try {
                read(bad).stream().filter(RdbEntry.Stored.class::isInstance).forEach(RdbFileReaderTest::contentOf);
            } catch (MalformedBytes _) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < rounds, refused + " were refused");
    }
}
