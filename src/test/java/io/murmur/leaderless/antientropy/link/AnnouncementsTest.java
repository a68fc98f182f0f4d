package io.murmur.leaderless.antientropy.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when a gateway announces its writes.
final class AnnouncementsTest {

    private static final NodeId REMOTE = new NodeId(0xB);
    private static final Now NOW = new Now(0, 1_000);
    private static final LinkedCluster LINK = new LinkedCluster(
            new ClusterId(0, 2),
            TestCluster.of(REMOTE, TestCluster.map(1, List.of(REMOTE), List.of(REMOTE)), _ -> true),
            false,
            LinkedCluster.UP,
            0,
            LinkedCluster.UP);

    private final Announcements announcements = new Announcements(new DialogueTable(7).openPermanent(), 1_000);

    /// Writes to the first partition, and returns the ids of the announcements that this causes.
    private List<Long> write(long wallMillis) {
        announcements.add(0, wallMillis);
        return send();
    }

    private List<Long> send() {
        return send(NOW);
    }

    private List<Long> send(Now now) {
        var out = new RecordedOutputs<LinkNotice>();
        announcements.send(LINK, now, out);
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
        assertEquals(900, announcements.behindMillis(NOW));

        announcements.onEnded(new SyncMessage.PullEnded(first, List.of()), NOW);

        assertEquals(1, send().size());
        assertEquals(800, announcements.behindMillis(NOW));
    }

    @Test
    void spreadsPendingAnnouncementsOverTime() {
        assertEquals(1, write(100).size());
        announcements.add(1, 100);

        assertEquals(List.of(), send());
        assertEquals(
                1, send(new Now(NOW.nanosAfterMillis(25), NOW.wallMillis())).size());
    }

    @Test
    void failedPartitionPausesAndStillCountsAsLag() {
        announcements.onEnded(new SyncMessage.PullEnded(write(100).getFirst(), List.of(0)), NOW);

        assertEquals(List.of(), write(200));
        assertEquals(900, announcements.behindMillis(NOW));
    }
}
