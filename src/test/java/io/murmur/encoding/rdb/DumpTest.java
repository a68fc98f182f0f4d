package io.murmur.encoding.rdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.machine.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that the output of the Redis command `DUMP` is read correctly, and that malformed bytes are rejected.
final class DumpTest {

    private static final String FIXTURES = "/redis/dumps.csv";
    private static final DumpLimits LIMITS = new DumpLimits(1 << 16, 100);
    private static final int ROUNDS = 50_000;
    private static final List<KeyType> TYPES = List.of(KeyType.STRING, KeyType.SET, KeyType.HASH, KeyType.SORTED_SET);

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    /// Returns a string value unchanged, and a collection as `type{name=value ...}`.
    private static String textOf(Content content) {
        return switch (content) {
            case Content.Text(var value) -> new String(value.bytes(), StandardCharsets.ISO_8859_1);
            case Content.ExpiringHash(var held, var expiresAt) ->
                textOf(new Content.Elements(KeyType.HASH, held)) + " until " + expiresAt;
            case Content.Items _, StreamContent _ -> content.toString();
            case Content.Unsupported(var what) -> "refused: " + what;
            case Content.Elements(var type, var held) -> {
                StringBuilder textOf = new StringBuilder(type.toString()).append('{');
                held.forEach((name, value) -> textOf.append(name)
                        .append('=')
                        .append(
                                type == KeyType.SORTED_SET
                                        ? ByteBuffer.wrap(value.bytes()).getDouble()
                                        : value)
                        .append(' '));
                yield textOf.toString().strip() + "}";
            }
        };
    }

    /// The file has a row for each encoding of each type. A row has the Redis version that wrote the dump, the
    /// content and the bytes.
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = FIXTURES, delimiter = '|', quoteCharacter = '\'', maxCharsPerColumn = 8_192)
    void readsDumpsWrittenByRedis(String form, String held, String dump) {
        assertEquals(held, textOf(DumpReader.read(bytes(dump), LIMITS)), form);
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = FIXTURES, delimiter = '|', quoteCharacter = '\'', maxCharsPerColumn = 8_192)
    void canRewriteEveryDumpThatItReads(String form, String held, String dump) {
        boolean isUnserved = held.matches("refused: (?!a list|a stream).*");
        assertEquals(isUnserved, DumpReader.readAnyType(bytes(dump), LIMITS) instanceof Content.Unsupported, form);
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            byte[] damaged = bytes(dump);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            Checksums.sign(damaged);
            Content content;
            try {
                content = DumpReader.readAnyType(damaged, LIMITS);
            } catch (MalformedBytes _) {
                continue;
            }
            if (!(content instanceof Content.Unsupported)) {
                assertEquals(content, DumpReader.readAnyType(DumpWriter.write(content), LIMITS), form);
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/redis/expiring-hashes.csv", delimiter = '|')
    void readsExpiryTimesOfFields(String form, String dump) {
        SequencedMap<Value, Value> held = new TreeMap<>(
                Map.of(Value.of("a"), Value.of("1"), Value.of("b"), Value.of("two"), Value.of("c"), Value.of("3")));
        Content expected = new Content.ExpiringHash(
                held, Map.of(Value.of("a"), 4_102_444_800_000L, Value.of("c"), 4_102_444_800_500L));
        assertEquals(expected, DumpReader.readAnyType(bytes(dump), LIMITS), form);
        assertEquals(expected, DumpReader.read(bytes(dump), LIMITS), form);
        canRewriteEveryDumpThatItReads(form, "", dump);
    }

    /// Redis 5 and all later versions accept these bytes.
    @ParameterizedTest
    @CsvSource({
        "hello, 000568656c6c6f0900b3808eba31b243bb",
        "'', 000009008d690d8c5bf9c16b",
    })
    void writesTheSameBytesAsRedis5(String text, String dump) {
        byte[] written = DumpWriter.write(new Content.Text(Value.of(text)));
        assertEquals(dump, HexFormat.of().formatHex(written));
    }

    @Test
    void readsItsOwnDumps() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            Content content = random(random);
            assertEquals(content, DumpReader.read(DumpWriter.write(content), LIMITS), "round " + round);
        }
    }

    private static Content random(Random random) {
        KeyType type = TYPES.get(random.nextInt(TYPES.size()));
        if (type == KeyType.STRING) {
            return new Content.Text(text(random, random.nextInt(3) == 0 ? 40_000 : 100));
        }
        TreeMap<Value, Value> held = new TreeMap<>();
        for (int i = random.nextInt(50); i >= 0; i--) {
            Value score = Value.ofOwned(ByteBuffer.allocate(Double.BYTES)
                    .putDouble(random.nextGaussian())
                    .array());
            held.put(
                    text(random, 100),
                    type == KeyType.SET ? Value.EMPTY : type == KeyType.HASH ? text(random, 100) : score);
        }
        return new Content.Elements(type, held);
    }

    private static Value text(Random random, int lengthMax) {
        byte[] bytes = new byte[random.nextInt(lengthMax)];
        random.nextBytes(bytes);
        return Value.ofOwned(bytes);
    }

    @Test
    void refusesEveryDamagedByte() {
        byte[] dump = DumpWriter.write(new Content.Text(Value.of("hello")));
        for (int at = 0; at < dump.length; at++) {
            byte[] damaged = dump.clone();
            damaged[at] ^= 1;
            assertEquals(
                    "DUMP payload version or checksum are wrong",
                    assertThrows(MalformedBytes.class, () -> DumpReader.read(damaged, LIMITS))
                            .getMessage());
            byte[] shortened = Arrays.copyOf(dump, at);
            assertThrows(MalformedBytes.class, () -> DumpReader.read(shortened, LIMITS));
        }
    }

    /// The bytes are changed and then given a valid checksum. Each dump is either read as a value within the
    /// limits or refused with an error meant for clients. No other exception may occur.
    @Test
    void refusesRandomlyChangedBytesWithAKnownError() throws Exception {
        var rows = new String(
                        Objects.requireNonNull(DumpTest.class.getResourceAsStream(FIXTURES))
                                .readAllBytes(),
                        StandardCharsets.UTF_8)
                .lines()
                .map(row -> row.substring(row.lastIndexOf('|') + 1).strip())
                .toList();
        Random random = new Random(2);
        int read = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] dump = bytes(rows.get(random.nextInt(rows.size())));
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                dump[random.nextInt(dump.length - DumpWriter.FOOTER_BYTES)] = (byte) random.nextInt();
            }
            Checksums.sign(dump);
            try {
                if (DumpReader.read(dump, LIMITS) instanceof Content.Elements(_, var held)) {
                    assertTrue(held.size() <= LIMITS.elementsMax(), "round " + round);
                }
                read++;
            } catch (MalformedBytes e) {
                String message = String.valueOf(e.getMessage());
                assertTrue(message.equals("Bad data format") || message.startsWith("the value "), message);
            }
        }
        assertTrue(read > ROUNDS / 20 && read < ROUNDS, "some are read, some are not: " + read);
    }

    /// These small dumps claim to decompress to 4 GiB, really decompress to 64 KiB, or have elements that take
    /// almost no bytes.
    @ParameterizedTest
    @CsvSource({
        "00c30480ffffffff00000000, the value is larger than",
        "00c30480000100010000000000, the value is larger than",
        "00c3048100000000ffffffff00000000, the value is larger than",
        "0281ffffffffffffffff0161, Bad data format",
        "028100000000ffffffff0161, Bad data format",
        "0202016101610000, Bad data format",
        "0200, Bad data format",
        "0501016100000000000000f87f, Bad data format",
        "00016100, Bad data format",
    })
    void refusesDumpsThatUnpackBeyondTheLimits(String body, String complaint) {
        byte[] dump = Arrays.copyOf(bytes(body), body.length() / 2 + DumpWriter.FOOTER_BYTES);
        Checksums.sign(dump);
        String message = assertThrows(MalformedBytes.class, () -> DumpReader.read(dump, LIMITS))
                .getMessage();
        assertTrue(String.valueOf(message).startsWith(complaint), message);
    }

    @Test
    void refusesTooManyElements() {
        TreeMap<Value, Value> held = new TreeMap<>();
        for (int i = 0; i <= LIMITS.elementsMax(); i++) {
            held.put(Value.of("member" + i), Value.EMPTY);
        }
        byte[] dump = DumpWriter.write(new Content.Elements(KeyType.SET, held));
        String message = assertThrows(MalformedBytes.class, () -> DumpReader.read(dump, LIMITS))
                .getMessage();
        assertEquals("the value has more than 100 elements; spread them over several keys", message);
    }
}
