package io.murmur.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a log that has lost synced data refuses to open. The error names the position, and the files stay
/// unchanged.
///
/// The log has 13 records of three sectors each, five in a segment. Segments 1 and 2 are full, segment 3 has three
/// records, and segment 4 is ready for use.
class LogDamageTest {

    private static final int RECORDS = 13;
    private static final int PAGE_BYTES = Sector.SECTORS_PER_PAGE * Sector.BYTES;

    private final LogFiles files = new LogFiles();

    @BeforeEach
    void fill() throws IOException {
        try (Log log = files.open()) {
            LogFiles.fill(log, RECORDS);
        }
    }

    private static String segment(long number) {
        return Segment.nameOf(number);
    }

    private void assertRefused(String file, long position, String fault) throws IOException {
        SortedMap<String, byte[]> before = contents();
        DamagedLog damage = assertThrows(DamagedLog.class, files::open);
        assertTrue(damage.toString().contains(fault), damage.toString());
        assertEquals(file + " " + position, damage.file() + " " + damage.position());
        SortedMap<String, byte[]> after = contents();
        assertEquals(before.keySet(), after.keySet());
        before.forEach((name, bytes) -> assertArrayEquals(bytes, after.get(name), name));
    }

    private SortedMap<String, byte[]> contents() {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        files.disk.fileNames().forEach(name -> contents.put(name, files.disk.bytesOf(name)));
        return contents;
    }

    @Test
    void opensWithoutDamage() throws IOException {
        files.open().close();
        assertEquals(LongStream.rangeClosed(1, RECORDS).boxed().toList(), files.replayed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void refusesMissingSegment(long number) throws IOException {
        files.disk.delete(segment(number));
        files.disk.sync();
        assertRefused(segment(number), 0, "the file is missing");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void refusesEmptySegment(long number) throws IOException {
        files.disk.put(segment(number), new byte[0]);
        assertRefused(segment(number), 0, "the file is not a log segment");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void refusesShortenedSegment(long number) throws IOException {
        byte[] bytes = files.disk.bytesOf(segment(number));
        files.disk.put(segment(number), Arrays.copyOf(bytes, bytes.length - 1));
        assertRefused(segment(number), 0, "the file has 24575 bytes instead of 24576");
    }

    @Test
    void refusesCopyOfAnotherSegment() throws IOException {
        files.disk.put(segment(3), files.disk.bytesOf(segment(2)));
        assertRefused(segment(3), 0, "the file is a copy of segment 000000000002.log");
    }

    @Test
    void refusesSegmentOfAnotherLog() throws IOException {
        LogFiles other = new LogFiles();
        try (Log log = other.open(Safeguards.ALL, 8, 0)) {
            LogFiles.fill(log, RECORDS);
        }
        files.disk.put(segment(2), other.disk.bytesOf(segment(2)));
        assertRefused(segment(2), 0, "the file belongs to another log");
    }

    @Test
    void refusesMissingOrDamagedList() throws IOException {
        byte[] list = files.disk.bytesOf(SegmentList.NAME);
        byte[] damaged = list.clone();
        damaged[4096 + 40] ^= 1;
        files.disk.put(SegmentList.NAME, damaged);
        assertRefused(SegmentList.NAME, 4096, "the list of segments is damaged");
        files.disk.put(SegmentList.NAME, new byte[0]);
        assertRefused(SegmentList.NAME, 0, "a part of the segment list is missing");
        files.disk.delete(SegmentList.NAME);
        files.disk.sync();
        assertRefused(SegmentList.NAME, 0, "the list of segments is missing");
    }

    @Test
    void refusesOlderListOfSegments() throws IOException {
        byte[] older = files.disk.bytesOf(SegmentList.NAME);
        try (Log log = files.open()) {
            LogFiles.fill(log, 10);
        }
        files.disk.put(SegmentList.NAME, older);
        assertRefused(SegmentList.NAME, 0, "the list lacks 000000000005.log, which has records");
    }

    /// The last record is the hard case, because no later record shows that it was synced.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void refusesLastRecordWithAFlippedBit(int sector) throws IOException {
        flipInLastRecord(sector);
        assertRefused(segment(3), position(2) + sector * Sector.BYTES, "record 13 is corrupt");
    }

    @Test
    void losesLastRecordWithoutSafeguard() throws IOException {
        flipInLastRecord(1);
        files.open(Safeguards.without(Safeguard.REFUSE_DAMAGED_END), 7, 0).close();
        assertEquals(12, files.replayed.size());
    }

    private void flipInLastRecord(int sector) {
        byte[] bytes = files.disk.bytesOf(segment(3));
        bytes[position(2) + sector * Sector.BYTES + 100] ^= 1;
        files.disk.put(segment(3), bytes);
    }

    /// Returns the position of a record in its segment. Records are counted from 0.
    private static int position(int record) {
        return (record + 1) * PAGE_BYTES;
    }

    /// A disk that loses a write returns the earlier content.
    @Test
    void refusesRecordWhoseOldBytesCameBack() throws IOException {
        blank(segment(3), position(1));
        assertRefused(segment(3), position(1), "the records end with 11 here, but all up to 12 had been synced");
    }

    @Test
    void endsTooEarlyWithoutSafeguard() throws IOException {
        blank(segment(1), position(1));
        files.open(Safeguards.without(Safeguard.CHECK_LATER_RECORDS), 7, 0).close();
        assertEquals(1, files.replayed.size());
    }

    /// Here no later record is left to reveal the loss.
    @Test
    void refusesToEndBeforeLastRecordKnownToCaller() throws IOException {
        blank(segment(3), position(2));
        DamagedLog damage = assertThrows(DamagedLog.class, () -> files.open(Safeguards.ALL, 7, 13));
        assertTrue(damage.toString().contains("the records end with 12 here"), damage.toString());
        files.open(Safeguards.ALL, 7, 12).close();
        LogFiles empty = new LogFiles();
        assertThrows(DamagedLog.class, () -> empty.open(Safeguards.ALL, 7, 1));
    }

    private void blank(String name, int position) {
        byte[] bytes = files.disk.bytesOf(name);
        Arrays.fill(bytes, position, position + Sector.BYTES, (byte) 0);
        files.disk.put(name, bytes);
    }

    /// After any history, one changed byte anywhere is either detected or harmless.
    @Test
    void neverMistakesFlippedBitForEndOfLog() throws IOException {
        Seeds seeds = Seeds.of(20, 100);
        int refused = 0;
        for (long seed : seeds.stream().toArray()) {
            LogRun run = new LogRun(seed, Safeguards.ALL);
            assertEquals("", run.violation());
            Random random = new Random(seed);
            String name =
                    run.disk.fileNames().get(random.nextInt(run.disk.fileNames().size()));
            byte[] bytes = run.disk.bytesOf(name);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            run.disk.put(name, bytes);
            String found = run.start();
            assertTrue(found.isEmpty() || found.contains("the log is damaged"), "seed " + seed + ": " + found);
            refused += found.isEmpty() ? 0 : 1;
        }
        assertTrue(refused >= seeds.minimum(11), refused + " refused");
    }
}
