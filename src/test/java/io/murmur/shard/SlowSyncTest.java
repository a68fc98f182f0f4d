package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.caller.Served;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The latency breakdown while a sync blocks the thread of a leader. The test advances the clocks during the sync.
final class SlowSyncTest {

    private static final long SLOW_NANOS = 300_000_000;
    private static final long FOUND_NANOS_MIN = 200_000_000;

    @Test
    void writeWaitsForTheMajorityAndLaterReadWaitsInTheQueue(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            // Without the third node, the write cannot be committed before the leader's sync.
            shards.kill(2);
            // Afterwards no election is left that could cause a sync.
            for (int group = 0; group < ThreeShards.PARTITIONS; group++) {
                assertEquals(
                        Replies.OK, shards.ask(1, group, 1, "SET", "k", "old").join());
            }
            Semaphore begun = new Semaphore(0);
            Semaphore released = new Semaphore(0);
            shards.whileSyncing = node -> {
                if (node.equals(shards.nodeAt(0))) {
                    shards.whileSyncing = _ -> {};
                    begun.release();
                    released.acquireUninterruptibly();
                }
            };
            CompletableFuture<Reply> write = shards.ask(0, 0, 1, "SET", "k", "new");
            begun.acquireUninterruptibly();
            CompletableFuture<Reply> read = shards.ask(1, 0, 1, "GET", "other");
            // The read has left its node when the tasks that it has queued there have run.
            for (int tasks = 0; tasks < 3; tasks++) {
                shards.on(1, _ -> {});
            }

            shards.skip(SLOW_NANOS);
            released.release();

            assertEquals(Replies.OK, write.join());
            assertEquals(Replies.NULL, read.join());
            Served ofWrite = Objects.requireNonNull(shards.lastServed.get(shards.nodeAt(0)));
            Served ofRead = Objects.requireNonNull(shards.lastServed.get(shards.nodeAt(1)));
            assertTrue(ofWrite.majorityNanos() >= FOUND_NANOS_MIN, "" + ofWrite);
            assertTrue(ofRead.queuedNanos() >= FOUND_NANOS_MIN, "" + ofRead);
        }
    }
}
