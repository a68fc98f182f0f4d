package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The order in which a leader executes a slow pipeline and the command of another client. The test advances the clocks
/// during each command of the pipeline.
final class BulkLoadTest {
    private static final long COMMAND_NANOS = 5_000_000;
    private static final int COMMANDS = 5;

    @Test
    void smallCommandWaitsForOneCommandOfAPipeline(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            // Node 0 leads group 0. Each pair is the node of the load and the node of the other client.
            for (int[] nodes : new int[][] {{0, 0}, {0, 1}, {1, 0}, {1, 1}, {1, 2}}) {
                assertTakesTurns(shards, nodes[0], nodes[1], "GET", "small");
                assertTakesTurns(shards, nodes[0], nodes[1], "SET", "small", "1");
            }
            assertEquals(List.of(), shards.failures);
        }
    }

    private static void assertTakesTurns(ThreeShards shards, int loadNode, int otherNode, String... small) {
        shards.whileExecuting = _ -> {};
        // The rows are in memory afterwards, so no command waits for the disk.
        assertEquals(Replies.OK, shards.ask(loadNode, 0, 1, "SET", "load", "").join());
        assertEquals(
                Replies.OK, shards.ask(otherNode, 0, 2, "SET", "small", "1").join());

        List<String> executed = new CopyOnWriteArrayList<>();
        Semaphore begun = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        shards.whileExecuting = command -> {
            executed.add(command.text(1));
            if (executed.size() == 1) {
                begun.release();
                released.acquireUninterruptibly();
            }
            shards.skip(command.is(1, "load") ? COMMAND_NANOS : 0);
        };
        List<CompletableFuture<Reply>> load = new ArrayList<>();
        shards.on(loadNode, _ -> {
            for (int i = 0; i < COMMANDS; i++) {
                load.add(shards.ask(loadNode, 0, 1, "APPEND", "load", "x"));
            }
        });
        begun.acquireUninterruptibly();
        CompletableFuture<Reply> other = shards.ask(otherNode, 0, 2, small);
        // The command has left its node when the tasks that it has queued there have run.
        for (int tasks = 0; otherNode != 0 && tasks < 6; tasks++) {
            shards.on(otherNode, _ -> {});
        }
        released.release();

        assertEquals(small.length == 2 ? Reply.bulk("1") : Replies.OK, other.join());
        for (int i = 0; i < COMMANDS; i++) {
            assertEquals(Reply.number(i + 1), load.get(i).join());
        }
        assertEquals(
                List.of("load", "small", "load", "load", "load", "load"),
                executed,
                "load at " + loadNode + ", " + small[0] + " at " + otherNode);
    }
}
