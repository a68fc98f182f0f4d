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
import java.util.HexFormat;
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

    private static String lossesOf(RdbEntry entry) {
        return String.join(
                "", DumpReader.losses(((RdbEntry.Stored) entry).key().payload().bytes(), LIMITS));
    }

    private static void assertRefused(String cause, byte[] file) {
        String message = String.valueOf(
                assertThrows(MalformedBytes.class, () -> read(file)).getMessage());
        assertTrue(message.contains(cause), message);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// Returns a file without a checksum.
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
    void reportsUnsupportedKeysAndContinues() {
        List<RdbEntry> entries =
                read(fileOf(List.of(KEYS.getFirst(), key(16, "far", 1, new Content.Text(A)), KEYS.get(1))), 50);
        assertTrue(((RdbEntry.Foreign) entries.get(0)).reason().contains("too large"));
        assertEquals(new RdbEntry.Foreign("far (database 16)", "a database above 15"), entries.get(1));
        assertEquals(new Content.Items(List.of(A, A)), contentOf(entries.get(2)));

        // The module id has nine letters of six bits each. A number and a string follow it.
        BytesWriter module = entry(RdbType.MODULE).u8(0x81).i64(1L << 58).raw(new byte[] {2, 9, 5, 1, 'x', 0});
        assertEquals(
                List.of(new RdbEntry.Foreign("k", "a value of the module type BAAAAAAAA")),
                read(file("REDIS0009", module)));
    }

    @Test
    void readsValkeyVariantOfType22() {
        BytesWriter hash = entry(RdbType.VALKEY_HASH_EXPIRING)
                .raw(new byte[] {1, 1, 'a', 1, 'a'})
                .i64(Long.reverseBytes(50));
        assertEquals(
                contentOf(new RdbEntry.Stored(KEYS.get(5))),
                contentOf(read(file("VALKEY080", hash)).getFirst()));
    }

    /// The stream is empty and has no groups. One producer has sent one id.
    @Test
    void readsRedis8Streams() {
        BytesWriter stream = entry(RdbType.STREAM_5)
                .raw(new byte[] {0, 0, 9, 0, 0, 0, 0, 0, 4, 0})
                .raw(new byte[] {60, 60, 1, 1, 'p', 1, 1, 'i', 9, 0, 1, 0});
        assertEquals(
                new StreamContent(List.of(), new StreamId(9, 0), new StreamId(0, 0), 4, List.of()),
                contentOf(read(file("REDIS0014", stream)).getFirst()));
        assertTrue(lossesOf(read(file("REDIS0014", stream)).getFirst()).contains("IDMP"));
    }

    @Test
    void readsStreamThatDeclaresTooManyEntries() {
        assertEquals("", lossesOf(streamStating(1, 1)));
        assertTrue(lossesOf(streamStating(1, 3)).contains("XLEN"));
        assertEquals(STREAM.entries(), ((StreamContent) contentOf(streamStating(1, 3))).entries());
        assertEquals(STREAM.entries(), ((StreamContent) contentOf(streamStating(3, 3))).entries());
        assertThrows(MalformedBytes.class, () -> contentOf(streamStating(1, 0)));
        assertThrows(MalformedBytes.class, () -> contentOf(streamStating(0, 1)));
    }

    /// Returns a stream that has one entry but declares the given counts.
    private static RdbEntry streamStating(int entriesOfNode, int length) {
        ListpackWriter node = new ListpackWriter()
                .number(entriesOfNode)
                .number(0)
                .number(1)
                .texts(List.of(A))
                .number(0);
        node.number(StreamReader.SAME_FIELDS)
                .number(0)
                .number(0)
                .texts(List.of(A))
                .number(4);
        BytesWriter stream =
                entry(RdbType.STREAM).u8(1).u8(StreamId.BYTES).i64(1).i64(1);
        DumpWriter.writeText(node.finish(), stream);
        return read(file("REDIS0009", stream.u8(length).raw(new byte[] {1, 1, 0})))
                .getFirst();
    }

    @Test
    void readsBothFormsOfBackLengths() {
        DumpLimits limits = new DumpLimits(8 << 20, 100);
        for (int length : List.of(122, 123, 16_377, 16_378, 16_379, 2_097_145, 2_097_146, 2_097_147)) {
            Value word = Value.ofOwned(new byte[length]);
            StreamId id = STREAM.lastId();
            Content stream = new StreamContent(
                    List.of(new StreamContent.Entry(id, List.of(word, word))), id, StreamId.ZERO, 1, STREAM.groups());
            byte[] padded = DumpWriter.write(stream);
            byte[] shortened = BackLengths.withoutPadding(padded);
            boolean differs = length == 16_378 || length == 2_097_146;
            assertEquals(differs, BackLengths.hasPadding(padded));
            assertEquals(differs ? 2 : 0, padded.length - shortened.length);
            assertEquals(differs, HexFormat.of().formatHex(shortened).matches(".*00007f(ff)+0001.*"));
            assertEquals(stream, DumpReader.readAnyType(padded, limits));
            assertEquals(stream, DumpReader.readAnyType(shortened, limits));
        }
    }

    @Test
    void readsCompactHashes() {
        Value name = Value.of("bb");
        Content hash = new Content.Elements(KeyType.HASH, new TreeMap<>(Map.of(A, Value.of("5"), name, A)));
        Value values =
                new ListpackWriter().number(7).number(5).texts(List.of(A)).finish();
        BytesWriter keys = entry(RdbType.HASH_COMPACT_REFERENCE).raw(bytes("\7\0015\1a"));
        DumpWriter.writeText(values, keys.append(entry(RdbType.HASH_COMPACT_LISTPACK_REFERENCE)));
        BytesWriter template = new BytesWriter(64).u8(RdbOpcode.HASH_TEMPLATE).raw(bytes("\7\2\1a\2bb"));
        assertEquals(
                List.of(hash, hash),
                read(file("REDIS0015", template.append(keys))).stream()
                        .map(RdbFileReaderTest::contentOf)
                        .toList());
        assertRefused("template is missing", file("REDIS0015", keys));

        assertEquals(hash, DumpReader.read(compactDump(List.of(A, name), values), LIMITS));
        for (List<Value> wrong : List.of(List.of(A), List.of(A, A), List.of(A, name, Value.EMPTY))) {
            assertThrows(MalformedBytes.class, () -> DumpReader.read(compactDump(wrong, values), LIMITS));
        }
    }

    private static byte[] compactDump(List<Value> names, Value values) {
        BytesWriter out = new BytesWriter(64).u8(RdbType.HASH_COMPACT_LISTPACK).u8(HashTemplates.NAMES_PACKED);
        DumpWriter.writeText(new ListpackWriter().texts(names).finish(), out);
        DumpWriter.writeText(values, out);
        byte[] dump = out.u8(15).u8(0).i64(0).toByteArray();
        Checksums.sign(dump);
        return dump;
    }

    @Test
    void reportsKeyWithModuleData() {
        BytesWriter body =
                new BytesWriter(64).u8(RdbOpcode.KEY_METADATA).u8(1).i32(9).u8(0);
        List<RdbEntry> entries =
                read(file("REDIS0013", body.append(entry(RdbType.TEXT)).raw(bytes("\1a"))));
        assertEquals(new RdbEntry.Foreign("k", "data that a module has attached to a key"), entries.getFirst());
        assertEquals(new Content.Text(A), contentOf(entries.getLast()));
    }

    @Test
    void acceptsOnlyRedisEndMarkerAfterChecksum() {
        String good = new String(fileOf(KEYS), StandardCharsets.ISO_8859_1);
        assertEquals(KEYS.size(), read(bytes(good + "0f".repeat(20))).size());
        for (String rest : List.of("f".repeat(39), "f".repeat(41), "*".repeat(40))) {
            assertRefused("continues after the end", bytes(good + rest));
        }
    }

    @Test
    void explainsWhyFileIsInvalid() {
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
    void detectsEveryFlippedBit() {
        byte[] good = fileOf(KEYS);
        // A version below 5 has no checksum, but then the file continues after its end.
        for (int bit = 0; bit < good.length * Byte.SIZE; bit++) {
            byte[] bad = good.clone();
            bad[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertRefused("it ", bad);
        }
    }

    /// Without a checksum, the damaged bytes also reach the parsers of values.
    @Test
    void returnsEntriesOrKnownErrorForAnyBytes() {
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
