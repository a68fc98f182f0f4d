package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.caller.Served;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shards whose syncs last until the test lets them end.
final class SlowSyncTest {

    private static final long SLOW_NANOS = 300_000_000;
    private static final long SHORT_NANOS = 2_000_000;
    private static final long FOUND_NANOS_MIN = 200_000_000;

    @Test
    void writeWaitsForTheMajorityAndLaterReadWaitsInTheQueue(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.syncsInline = true;
            shards.restartAll(shards.checkpointMillis);
            // Without the third node, the write cannot be committed before the leader's sync.
            shards.kill(2);
            electLeaders(shards);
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

    @Test
    void readsPassRunningSyncsAndWritesShareTheNextOne(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.kill(2);
            electLeaders(shards);
            shards.stopClocks();
            Semaphore begun = new Semaphore(0);
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            AtomicInteger syncs = new AtomicInteger();
            shards.whileSyncing = _ -> {
                syncs.incrementAndGet();
                begun.release();
                released.join();
            };
            List<CompletableFuture<Reply>> waiting = new ArrayList<>();
            CompletableFuture<Reply> readOfWrite;
            try {
                waiting.add(shards.ask(0, 0, 1, "SET", "k", "new"));
                begun.acquireUninterruptibly(2);
                readOfWrite = shards.ask(0, 0, 2, "GET", "k");
                for (int i = 0; i < 10; i++) {
                    waiting.add(shards.ask(0, 0, 1, "SET", "k" + i, "v"));
                    assertEquals(Replies.NULL, await(shards.ask(0, 0, 3, "GET", "other")));
                    assertEquals(Replies.NULL, await(shards.ask(1, 0, 3, "GET", "other")));
                }
                assertFalse(readOfWrite.isDone() || waiting.stream().anyMatch(CompletableFuture::isDone));
                shards.skip(SHORT_NANOS);
            } finally {
                released.complete(true);
            }

            waiting.forEach(write -> assertEquals(Replies.OK, await(write)));
            assertEquals(Reply.bulk("new"), await(readOfWrite));
            assertEquals(4, syncs.get(), "two syncs on each of two nodes");
            Served ofWrite = Objects.requireNonNull(shards.lastServed.get(shards.nodeAt(0)));
            assertEquals(SHORT_NANOS, ofWrite.majorityNanos(), "" + ofWrite);
        }
    }

    @Test
    void leaderWhoseDiskHangsFallsSilentAndIsReplaced(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            electLeaders(shards);
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            CompletableFuture<Boolean> isBlocked = new CompletableFuture<>();
            shards.whileSyncing = node -> {
                if (node.equals(shards.nodeAt(0))) {
                    released.join();
                }
            };
            shards.beforeAwaitingSync = node -> {
                if (node.equals(shards.nodeAt(0))) {
                    isBlocked.complete(true);
                }
            };
            try {
                assertEquals(Replies.OK, await(shards.ask(1, 0, 1, "SET", "k", "1")));
                await(isBlocked);

                assertEquals(Reply.number(2), await(shards.ask(1, 0, 1, "INCR", "k")));
            } finally {
                released.complete(true);
            }
            assertEquals(Reply.number(3), await(shards.ask(0, 0, 1, "INCR", "k")));
            assertEquals(List.of(), shards.failures);
        }
    }

    /// Afterwards no election is left that could cause a sync.
    private static void electLeaders(ThreeShards shards) {
        for (int group = 0; group < ThreeShards.PARTITIONS; group++) {
            assertEquals(Replies.OK, await(shards.ask(1, group, 1, "SET", "k", "old")));
        }
    }

    /// Stopped clocks end no request, so the test needs a timeout of its own.
    private static <T> T await(CompletableFuture<T> result) {
        return result.orTimeout(20, TimeUnit.SECONDS).join();
    }
}
