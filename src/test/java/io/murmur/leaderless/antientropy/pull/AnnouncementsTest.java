package io.murmur.leaderless.antientropy.pull;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when writes are announced if several announcements may be pending, as on a link.
final class AnnouncementsTest {

    private static final long MILLI = 1_000_000;

    private final Announcements announcements = new Announcements(
            new NodeId(0xB),
            new DialogueTable(7).openPermanent(),
            new Announcements.Limits(32, 6, RetryPolicy.fixedInterval(1_000, Integer.MAX_VALUE)));
    private Now now = new Now(1_000 * MILLI, 0);

    /// Writes to the first partition, and returns the ids of the announcements that this causes.
    private List<Long> write(long millis) {
        announcements.add(0, millis * MILLI);
        return sendAfter(0);
    }

    private List<Long> sendAfter(long millis) {
        now = new Now(now.nanosAfterMillis(millis), 0);
        var out = new RecordedOutputs<ExchangeNotice>();
        announcements.tick(now, out);
        announcements.send(now, out);
        return out.drain().stream()
                .map(output -> assertInstanceOf(Output.Send.class, output).message())
                .map(message ->
                        assertInstanceOf(SyncMessage.Unpushed.class, message).correlation())
                .toList();
    }

    @Test
    void writesDuringAPullWaitForTheNextAnnouncement() {
        long first = write(100).getFirst();
        assertEquals(List.of(), write(200));
        assertEquals(List.of(), write(300));
        assertEquals(900 * MILLI, announcements.behindNanos(now));

        assertEquals(List.of(0), announcements.onEnded(first, List.of(), now).partitions());
        assertEquals(1, sendAfter(0).size());
        assertEquals(800 * MILLI, announcements.behindNanos(now));
    }

    @Test
    void spreadsPendingAnnouncementsOverTime() {
        assertEquals(1, write(100).size());
        announcements.add(1, 100);
        assertEquals(List.of(), sendAfter(0));
        assertEquals(1, sendAfter(25).size());
    }

    @Test
    void failedPartitionPausesAndStillCountsAsLag() {
        assertEquals(
                List.of(),
                announcements.onEnded(write(100).getFirst(), List.of(0), now).partitions());
        assertEquals(List.of(), write(200));
        assertEquals(900 * MILLI, announcements.behindNanos(now));
        assertEquals(List.of(), sendAfter(200));
        assertEquals(1, sendAfter(50).size());
    }

    @Test
    void partitionThatIsTakenBackKeepsItsOldestWrite() {
        long first = write(100).getFirst();
        write(200);
        assertEquals(
                900 * MILLI, announcements.takeBack(partition -> partition == 0).ageNanos(now));
        assertEquals(List.of(), announcements.partitionsOf(first));
        assertEquals(0, announcements.behindNanos(now));
        assertEquals(1, write(300).size());
    }
}
