package io.murmur.leaderless.value;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.Foreign;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The binary format of stored objects, which must never change, and their digests.
@Execution(ExecutionMode.CONCURRENT)
class ObjectCodecTest {

    private static final ActorId A = new ActorId(new NodeId(0xA1), 0xA2);
    private static final ActorId B = new ActorId(new NodeId(0xB1), 0xB2);
    private static final Sibling VALUE = new Sibling(new Dot(A, 3), 0x1234, new OperationId(0x11, 0x22), Value.of("v"));
    private static final Sibling DELETE = new Sibling(new Dot(B, 200), 0x5678, new OperationId(0x33, 0x44), null);
    private static final VersionVector CONTEXT = VersionVector.of(new Dot(A, 4)).with(new Dot(B, 200));
    private static final StoredObject BOTH = StoredObject.of(CONTEXT, List.of(VALUE, DELETE));

    private static final String CONTEXT_BYTES =
            "02" + "00000000000000a100000000000000a2" + "04" + "00000000000000b100000000000000b2" + "c801";
    private static final String VALUE_BYTES = "00000000000000a100000000000000a2" + "03" + "0000000000001234"
            + "0000000000000011" + "0000000000000022" + "01" + "0176" + "fc70a1c3";
    private static final String DELETE_BYTES = "00000000000000b100000000000000b2" + "c801" + "0000000000005678"
            + "0000000000000033" + "0000000000000044" + "00" + "ad3fa945";

    private static void assertGolden(String hex, StoredObject object) {
        assertEquals(hex, HexFormat.of().formatHex(object.encoded()));
        assertEquals(object, DataTypes.readObject(HexFormat.of().parseHex(hex)));
    }

    @Test
    void keepsItsBinaryFormat() {
        assertGolden("01000000", StoredObject.ABSENT);
        assertGolden("0100" + CONTEXT_BYTES + "02" + VALUE_BYTES + DELETE_BYTES, BOTH);
    }

    @Test
    void keepsItsDigests() {
        assertEquals(new ObjectDigest(-7_150_817_396_001_461_574L, -851_299_076_295_404_719L), ObjectDigest.ABSENT);
        assertEquals(new ObjectDigest(2_420_359_398_813_473_656L, -5_091_126_386_073_857_243L), ObjectDigest.of(BOTH));
    }

    @Test
    void decodesWhatItEncoded() {
        for (int seed = 0; seed < Tier.choose(200, 1000); seed++) {
            RandomHistory history = new RandomHistory(seed, 30);
            StoredObject object = history.anyReached().object();
            byte[] bytes = object.encoded();
            StoredObject read = DataTypes.readObject(bytes);
            assertEquals(object, read, "seed " + seed);
            assertSame(bytes, read.encoded(), "seed " + seed);
            StoredObject again = StoredObject.of(object.context(), object.siblings(), object.superseded());
            assertArrayEquals(bytes, again.encoded(), "seed " + seed);
            for (int length = 0; length < bytes.length; length++) {
                byte[] torn = Arrays.copyOf(bytes, length);
                assertThrows(MalformedBytes.class, () -> DataTypes.readObject(torn), "seed " + seed);
            }
        }
    }

    /// A checksum covers all bytes of a sibling, so each flipped bit is noticed.
    @Test
    void refusesEveryFlippedBitInASibling() {
        byte[] bytes = BOTH.encoded();
        int siblings = 2 + HexFormat.of().parseHex(CONTEXT_BYTES).length + 1;
        for (int bit = 8 * siblings; bit < 8 * bytes.length; bit++) {
            byte[] corrupt = bytes.clone();
            corrupt[bit / 8] ^= (byte) (1 << bit % 8);
            assertThrows(MalformedBytes.class, () -> DataTypes.readObject(corrupt));
        }
    }

    @Test
    void refusesChangedBytesUnlessTheyAreCanonical() {
        List<StoredObject> objects = IntStream.range(0, 300)
                .mapToObj(seed -> new RandomHistory(seed, 12).anyReached().object())
                .toList();
        for (int seed = 0; seed < 30_000; seed++) {
            Random random = new Random(seed);
            StoredObject object = objects.get(seed % objects.size());
            Foreign.assertRefusedOrCanonical(
                    object.encoded(),
                    random,
                    in -> DataTypes.readObject(in.raw(in.remaining())),
                    read -> ObjectCodec.encode(read));
        }
    }

    /// In an object, a checksum hides these decoders from most changed bytes. Clients also send totals in contexts.
    @Test
    void refusesChangedPartsAndTotalsUnlessTheyAreCanonical() {
        Random random = new Random(1);
        Set<Integer> kinds = new TreeSet<>();
        for (int seed = 0; seed < 1_000; seed++) {
            StoredObject object =
                    new RandomHistory(seed, 12).reached().getLast().object();
            for (Sibling sibling : object.siblings()) {
                if (sibling.part() instanceof RunningTotal || sibling.part() instanceof FieldLifetime) {
                    kinds.add(changePart(sibling, random));
                }
            }
            Totals totals = object.past().totals();
            if (!totals.isEmpty()) {
                Foreign.assertRefusedOrCanonical(
                        Foreign.bytesOf(totals::writeTo),
                        random,
                        Totals::readFrom,
                        read -> Foreign.bytesOf(read::writeTo));
            }
        }
        assertEquals(Set.of(4, 5, 8, 9, 10, 11), kinds);
    }

    /// Changes the bytes that follow the kind of a part, and returns that kind.
    private static int changePart(Sibling sibling, Random random) {
        byte[] bytes = partBytesOf(sibling);
        int kind = bytes[0];
        Foreign.assertRefusedOrCanonical(
                Arrays.copyOfRange(bytes, 1, bytes.length),
                random,
                in -> kind == FieldLifetime.KIND
                        ? FieldLifetime.read(sibling, in)
                        : sibling.part() instanceof Amount
                                ? Amount.read(kind, sibling, in)
                                : CountedElement.read(kind, sibling, in),
                read -> Arrays.copyOfRange(partBytesOf(read), 1, partBytesOf(read).length));
        return kind;
    }

    private static byte[] partBytesOf(Sibling sibling) {
        return Foreign.bytesOf(out -> Objects.requireNonNull(sibling.part()).writeTo(sibling, out));
    }

    private static void assertRefused(String sentence, String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        MalformedBytes refused = assertThrows(MalformedBytes.class, () -> DataTypes.readObject(bytes));
        assertTrue(String.valueOf(refused.getMessage()).contains(sentence), refused.getMessage());
    }

    @Test
    void namesTheErrorInMalformedBytes() {
        assertRefused("objects of type 2", "02000000");
        assertRefused("flags 4", "01040000");
        assertRefused("flags 1", "0101" + "0000" + "05");
        assertRefused("left over", "0100000000");
        assertRefused("a count is 65537, at most 0", "0100" + "00" + "818004");
        assertRefused("out of order or outside", "0100" + CONTEXT_BYTES + "02" + DELETE_BYTES + VALUE_BYTES);
        assertRefused("out of order or outside", "0100" + CONTEXT_BYTES + "02" + VALUE_BYTES + VALUE_BYTES);
        assertRefused("out of order or outside", "0100" + "00" + "01" + VALUE_BYTES);
        assertRefused("does not match its bytes", "0100" + CONTEXT_BYTES + "01" + VALUE_BYTES.replace("0176", "0177"));
    }

    @Test
    void digestsAreEqualExactlyWhenObjectsAre() {
        for (int seed = 0; seed < Tier.choose(200, 1000); seed++) {
            RandomHistory history = new RandomHistory(seed, 20);
            for (int i = 0; i < 30; i++) {
                StoredObject a = history.anyReached().object();
                StoredObject b = history.anyReached().object();
                StoredObject copy = StoredObject.of(b.context(), b.siblings(), b.superseded());
                assertEquals(a.equals(b), ObjectDigest.of(a).equals(ObjectDigest.of(copy)), "seed " + seed);
                assertEquals(
                        a.equals(b),
                        ObjectDigest.of(a).content() == ObjectDigest.of(b).content(),
                        "seed " + seed);
            }
        }
    }

    @Test
    void onlyTheContentDigestDependsOnValues() {
        Sibling other = new Sibling(VALUE.dot(), VALUE.hybridTime(), VALUE.operation(), Value.of("w"));
        StoredObject corrupt = StoredObject.of(CONTEXT, List.of(other, DELETE));
        assertEquals(ObjectDigest.of(BOTH).version(), ObjectDigest.of(corrupt).version());
        assertNotEquals(
                ObjectDigest.of(BOTH).content(), ObjectDigest.of(corrupt).content());
        StoredObject newer = StoredObject.of(CONTEXT.with(new Dot(A, 5)), BOTH.siblings());
        StoredObject fewer = StoredObject.of(CONTEXT, List.of(DELETE));
        assertNotEquals(ObjectDigest.of(BOTH).version(), ObjectDigest.of(newer).version());
        assertNotEquals(ObjectDigest.of(BOTH).version(), ObjectDigest.of(fewer).version());
    }
}
