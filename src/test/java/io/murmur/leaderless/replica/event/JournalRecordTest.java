package io.murmur.leaderless.replica.event;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RandomHistory;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.Foreign;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.RandomVersions;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The binary format of journal records and index rows, which must never change.
class JournalRecordTest {

    private static final ActorId A = new ActorId(new NodeId(0xA1), 0xA2);
    private static final ActorId B = new ActorId(new NodeId(0xB1), 0xB2);
    private static final List<ReplicaEvent> BATCH = List.of(
            new ReplicaEvent.ObjectChanged(
                    3,
                    0x66,
                    List.of(new Dot(A, 5), new Dot(B, 200), new Dot(A, 4)),
                    0x77,
                    List.of(new OperationId(0x11, 0x22)),
                    new CountChange(0, -1),
                    DigestChange.withUnknownBefore(0x55)),
            new ReplicaEvent.ObjectChanged(
                    3, 0x66, List.of(), 0, List.of(), new CountChange(0, 0), new DigestChange(true, 0, 0x55)),
            new ReplicaEvent.GapVoided(3, B, 1, 128),
            new ReplicaEvent.IncarnationBegun(3, 0x88, 0),
            new ReplicaEvent.LeaseExtended(16_383, 300));
    private static final String GOLDEN = "01" + "02" + "00000000000000a100000000000000a2"
            + "00000000000000b100000000000000b2" + "05"
            + "03" + "03" + "0000000000000066" + "03" + "0005" + "01c801" + "0004" + "0000000000000077"
            + "01" + "00000000000000110000000000000022" + "00" + "0000000000000055"
            + "04" + "03" + "0000000000000066" + "00" + "0000000000000000" + "00" + "01" + "0000000000000000"
            + "0000000000000055"
            + "02" + "03" + "01" + "01" + "8001"
            + "05" + "03" + "0000000000000088"
            + "01" + "ff7f" + "ac02";

    private static List<Recorded> recorded(List<ReplicaEvent> events) {
        return events.stream().map(Recorded::replayed).toList();
    }

    private static List<ReplicaEvent> read(byte[] bytes) {
        return JournalRecord.decode(bytes).stream().map(Recorded::event).toList();
    }

    @Test
    void keepsItsBinaryFormat() {
        assertEquals(GOLDEN, HexFormat.of().formatHex(JournalRecord.encode(recorded(BATCH))));
        assertEquals(BATCH, read(HexFormat.of().parseHex(GOLDEN)));
        assertEquals("010000", HexFormat.of().formatHex(JournalRecord.encode(List.of())));
    }

    @Test
    void keepsTheBinaryFormatOfLostEvents() {
        List<ReplicaEvent> lost = List.of(new ReplicaEvent.EventsLost(3, 0x99));
        String golden = "01" + "00" + "01" + "0a" + "03" + "0000000000000099";
        assertEquals(golden, HexFormat.of().formatHex(JournalRecord.encode(recorded(lost))));
        assertEquals(lost, read(HexFormat.of().parseHex(golden)));
    }

    @Test
    void keepsTheBinaryFormatOfARenewedWriter() {
        var writer = new ActorId(new NodeId(0xA), 7).inGeneration(2);
        List<ReplicaEvent> renewed = List.of(new ReplicaEvent.WriterRenewed(3, writer));
        String golden = "01" + "01" + "000000000000000a" + "0002000000000007" + "01" + "0c" + "03" + "00";
        assertEquals(golden, HexFormat.of().formatHex(JournalRecord.encode(recorded(renewed))));
        assertEquals(renewed, read(HexFormat.of().parseHex(golden)));
    }

    @Test
    void keepsTheBinaryFormatOfAClearedClock() {
        List<ReplicaEvent> cleared = List.of(new ReplicaEvent.ClockCleared(3));
        String golden = "01" + "00" + "01" + "0b" + "03";
        assertEquals(golden, HexFormat.of().formatHex(JournalRecord.encode(recorded(cleared))));
        assertEquals(cleared, read(HexFormat.of().parseHex(golden)));
    }

    @Test
    void keepsTheBinaryFormatOfInheritedOperations() {
        var bounds = new OperationBounds(0x99, List.of(new OperationId(1, 2)));
        List<ReplicaEvent> inherited = List.of(new ReplicaEvent.OperationsInherited(3, bounds));
        String golden = "010001" + "0d03" + "0000000000000099" + "01" + "0000000000000001" + "0000000000000002";
        assertEquals(golden, HexFormat.of().formatHex(JournalRecord.encode(recorded(inherited))));
        assertEquals(inherited, read(HexFormat.of().parseHex(golden)));
    }

    @Test
    void keepsTheBinaryFormatOfARaisedFloor() {
        var events = new PartitionClock();
        events.addRange(new ActorId(new NodeId(1), 2), 1, 5);
        List<ReplicaEvent> raised = List.of(new ReplicaEvent.FloorRaised(3, events));
        String golden = "010001" + "0e03" + "01" + "0000000000000001" + "0000000000000002" + "010104";

        assertEquals(golden, HexFormat.of().formatHex(JournalRecord.encode(recorded(raised))));
        assertEquals(raised, read(HexFormat.of().parseHex(golden)));
    }

    @Test
    void keepsTheBinaryFormatOfHandoffMarks() {
        List<ReplicaEvent> marks =
                List.of(new ReplicaEvent.HandoffMarked(3, true), new ReplicaEvent.HandoffMarked(3, false));
        String golden = "010002" + "0f03" + "1003";

        assertEquals(golden, HexFormat.of().formatHex(JournalRecord.encode(recorded(marks))));
        assertEquals(marks, read(HexFormat.of().parseHex(golden)));
    }

    private static List<ReplicaEvent> randomBatch(Random random) {
        RandomVersions versions = new RandomVersions(random);
        List<ReplicaEvent> batch = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            int partition = random.nextInt(16_384);
            batch.add(
                    switch (random.nextInt(8)) {
                        case 7 -> new ReplicaEvent.ClockCleared(partition);
                        case 6 -> new ReplicaEvent.EventsLost(partition, random.nextLong());
                        case 5 -> new ReplicaEvent.TreeCorrected(partition, random.nextInt(1_024), random.nextLong());
                        case 4 -> new ReplicaEvent.IncarnationBegun(partition, random.nextLong(), random.nextLong());
                        case 0 -> new ReplicaEvent.LeaseExtended(partition, versions.counter());
                        case 1 -> {
                            long from = 1L + random.nextInt(300);
                            yield new ReplicaEvent.GapVoided(
                                    partition, versions.actor(), from, from + random.nextInt(300));
                        }
                        default ->
                            new ReplicaEvent.ObjectChanged(
                                    partition,
                                    random.nextLong(),
                                    random.ints(random.nextInt(3))
                                            .mapToObj(_ -> versions.dot())
                                            .toList(),
                                    random.nextLong(),
                                    random.longs(random.nextInt(3))
                                            .mapToObj(origin -> new OperationId(origin, -origin))
                                            .toList(),
                                    new CountChange(random.nextInt(Key.DATABASES), random.nextInt(3) - 1),
                                    random.nextBoolean()
                                            ? DigestChange.withUnknownBefore(random.nextLong())
                                            : new DigestChange(true, random.nextLong(), random.nextLong()));
                    });
        }
        return batch;
    }

    @Test
    void readsTheBytesItWrote() {
        for (int seed = 0; seed < 1000; seed++) {
            List<ReplicaEvent> batch = randomBatch(new Random(seed));
            byte[] bytes = JournalRecord.encode(recorded(batch));
            assertEquals(batch, read(bytes), "seed " + seed);
            for (int length = 0; length < bytes.length; length++) {
                byte[] torn = Arrays.copyOf(bytes, length);
                assertThrows(MalformedBytes.class, () -> JournalRecord.decode(torn), "seed " + seed);
            }
        }
    }

    @Test
    void refusesChangedBytesOrReadsValidEvents() {
        for (int seed = 0; seed < 30_000; seed++) {
            Random random = new Random(seed);
            byte[] changedBytes = Foreign.changed(JournalRecord.encode(recorded(randomBatch(random))), random);
            List<ReplicaEvent> events;
            try {
                events = read(changedBytes);
            } catch (MalformedBytes refused) {
                continue;
            }
            String at = "seed " + seed;
            assertEquals(events, read(JournalRecord.encode(recorded(events))), at);
            for (ReplicaEvent event : events) {
                assertTrue(event.partition() >= 0 && event.partition() < 16_384, at);
                if (event instanceof ReplicaEvent.ObjectChanged changed) {
                    assertTrue(Math.abs(changed.count().delta()) <= 1, at + ": " + changed);
                }
            }
        }
    }

    private static void assertRefused(String sentence, String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        MalformedBytes refused = assertThrows(MalformedBytes.class, () -> JournalRecord.decode(bytes));
        assertTrue(String.valueOf(refused.getMessage()).contains(sentence), refused.getMessage());
    }

    @Test
    void namesTheErrorInMalformedBytes() {
        String actor = "01" + "00000000000000a100000000000000a2";
        assertRefused("format 2", "020000");
        assertRefused("kind 17", "01" + "00" + "01" + "1100");
        assertRefused("no table of actors", "01" + "00" + "01" + "02000001" + "01");
        assertRefused("a count is 1, at most 0", "01" + actor + "01" + "02" + "00" + "01" + "01" + "01");
        assertRefused("from 3 to 2", "01" + actor + "01" + "02" + "00" + "00" + "03" + "02");
        assertRefused("from 0 to 2", "01" + actor + "01" + "02" + "00" + "00" + "00" + "02");
        assertRefused("at most 16383", "01" + "00" + "01" + "01" + "808001" + "01");
        String changed = "01" + actor + "01" + "03" + "00" + "0000000000000066" + "01" + "00" + "05"
                + "0000000000000077" + "00" + "DELTA" + "0000000000000055";
        assertEquals(
                1, read(HexFormat.of().parseHex(changed.replace("DELTA", "02"))).size());
        assertRefused("at most 1 is allowed", changed.replace("DELTA", "03"));
        assertRefused("counters start at 1", changed.replace("DELTA", "02").replace("010005", "010000"));
        assertRefused("left over", GOLDEN + "00");
    }

    /// This event has a record type of its own. An incarnation that forgets nothing is still written in the
    /// earlier format.
    @Test
    void recordsWhichOperationsANewIncarnationForgot() {
        var begun = new ReplicaEvent.IncarnationBegun(3, 0x88, 0x99);
        String bytes = "01" + "00" + "01" + "09" + "03" + "0000000000000088" + "0000000000000099";
        assertEquals(bytes, HexFormat.of().formatHex(JournalRecord.encode(recorded(List.of(begun)))));
        assertEquals(List.of(begun), read(HexFormat.of().parseHex(bytes)));
    }

    @Test
    void aRowChangeListsAddedAndRemovedDots() {
        for (int seed = 0; seed < 500; seed++) {
            RandomHistory history = new RandomHistory(seed, 20);
            StoredObject before = history.anyReached().object();
            StoredObject after = history.anyReached().object();
            RowChange row = new RowChange(0, Key.of("k"), before, after);
            List<Dot> dots = new ArrayList<>(
                    before.siblings().stream().map(sibling -> sibling.dot()).toList());
            dots.removeAll(row.removedDots());
            dots.addAll(row.addedDots());
            assertEquals(
                    after.siblings().stream().map(sibling -> sibling.dot()).toList(),
                    dots.stream().sorted().toList(),
                    "seed " + seed);
        }
    }

    @Test
    void indexRowsKeepTheirBinaryFormat() {
        StoredObject absent = StoredObject.ABSENT;
        IndexRow row = new IndexRow(Expiry.NEVER, IndexRow.of(absent).digest(), 300);
        String digest = "9cc3317709a62abaf42f94001fcb5351";
        assertEquals("01" + digest + "ac02", HexFormat.of().formatHex(row.encode()));
        assertEquals(row, IndexRow.decode(row.encode()));
        IndexRow expiring = new IndexRow(0x0102, row.digest(), 300);
        assertEquals("02" + digest + "ac020000000000000102", HexFormat.of().formatHex(expiring.encode()));
        assertEquals(expiring, IndexRow.decode(expiring.encode()));
        IndexRow sent = new IndexRow(Expiry.NEVER, row.digest(), 300, new Provenance(Provenance.Source.SENT, 0x0102));
        assertEquals("01" + digest + "ac02" + "018202", HexFormat.of().formatHex(sent.encode()));
        assertEquals(sent, IndexRow.decode(sent.encode()));
        assertArrayEquals(
                HexFormat.of().parseHex("00" + digest + "04"),
                IndexRow.of(absent).encode());
    }

    @Test
    void indexRowsAreReadAsWrittenAndRefuseChangedBytes() {
        for (int seed = 0; seed < Tier.choose(600, 3000); seed++) {
            Random random = new Random(seed);
            StoredObject object = new RandomHistory(seed % 200, 15).anyReached().object();
            List<Provenance.Source> ways = List.of(Provenance.Source.values());
            Provenance.Source way = ways.get(seed % ways.size());
            IndexRow row = IndexRow.of(object, seed % 2 == 0 ? null : new Provenance(way, random.nextInt(1000)));
            byte[] bytes = row.encode();
            assertEquals(row, IndexRow.decode(bytes), "seed " + seed);
            assertEquals(object.isAlive(), row.isLiveAt(0), "seed " + seed);
            Foreign.assertRefusedOrCanonical(
                    bytes, random, in -> IndexRow.decode(in.raw(in.remaining())), IndexRow::encode);
        }
    }
}
