package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.storage.FreeSpace;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One Raft group is idle and has entries that a node cannot checkpoint, while another group fills the node's log.
final class IdleGroupTest {

    private static final int BUSY = 0;
    private static final int IDLE = 1;
    private static final int SEGMENTS_WRITTEN = 20;
    private static final int SEGMENTS_MAX = 10;

    @AutoClose
    private final ThreeShards shards;

    IdleGroupTest(@TempDir Path folder) {
        shards = new ThreeShards(folder);
    }

    @AfterEach
    void nothingFailed() {
        assertEquals(List.of(), shards.failures);
    }

    /// Leaves entries in the first node's log without that node knowing whether they are committed. The idle group
    /// has no majority afterwards, so the node cannot find out.
    private void strandEntries() {
        shards.follow(IDLE, new Replicas(2, List.of(shards.nodeAt(2), shards.nodeAt(0)), null, null, false));
        shards.restartAll(3_600_000);
        for (int i = 1; i <= 3; i++) {
            assertEquals(
                    new Reply.Int(i), shards.ask(2, IDLE, 1, "INCR", "idle").join());
        }
        shards.kill(2);
        shards.kill(0);
        shards.checkpointMillis = 50;
        shards.start(0);
    }

    private long segmentsAfterWriting() throws IOException {
        String value = "v".repeat(1 << 17);
        for (int i = 0; i < 8 * SEGMENTS_WRITTEN; i++) {
            assertEquals(
                    Replies.OK, shards.ask(0, BUSY, 1, "SET", "busy", value).join());
        }
        return shards.segments(0);
    }

    @Test
    void releasesTheLogAndKeepsTheEntries() throws IOException {
        strandEntries();
        long segments = segmentsAfterWriting();
        assertTrue(segments <= SEGMENTS_MAX, segments + " segments");

        // Only the first node can bring the entries back.
        shards.kill(0);
        shards.start(0);
        shards.follow(IDLE, new Replicas(3, List.of(shards.nodeAt(0)), null, null, false));
        assertEquals(Reply.bulk("3"), shards.ask(0, IDLE, 1, "GET", "idle").join());
    }

    @Full
    @Test
    void keepsWholeLogWithoutSafeguard() throws IOException {
        shards.safeguards = Safeguards.without(Safeguard.RELEASE_IDLE_LOG);
        strandEntries();
        assertTrue(segmentsAfterWriting() >= SEGMENTS_WRITTEN);
    }

    @Test
    void replicasOnFullDisksAreNoMajorityToCatchUpFrom() {
        shards.kill(0);
        for (int place = 1; place < 3; place++) {
            shards.watchDisk(place);
            shards.setRoom(place, FreeSpace.NONE);
        }
        shards.start(0);
        shards.on(0, Shard::catchUpAfterStart);
        List<NodeId> alone = List.of(shards.nodeAt(0));
        shards.await(
                0,
                shard -> shard.startupCatchUp().behind().getFirst().available().equals(alone));
    }

    @Test
    void aRestartedNodeCatchesUpInAllGroupsWithoutAnyCommand() {
        shards.kill(0);
        ShardWorkload.run(shards, 1, 0, 200);
        shards.start(0);
        shards.on(0, Shard::catchUpAfterStart);
        shards.await(0, shard -> shard.startupCatchUp().behind().isEmpty());
        shards.kill(1);
        shards.kill(2);
        for (int group = 0; group < ThreeShards.PARTITIONS; group++) {
            shards.follow(group, new Replicas(2, List.of(shards.nodeAt(0)), null, null, false));
        }
        ShardWorkload.assertHolds(shards, 0, 200);
    }
}
