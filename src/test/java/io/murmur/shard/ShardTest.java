package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes with real logs and rows.
final class ShardTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void stopsTheNodeAfterAnError() {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.on(
                    0,
                    shard -> shard.audit(_ -> {
                        throw new StackOverflowError("deep");
                    }));
            assertEquals(
                    List.of("the Raft and Paxos replicas failed: java.lang.StackOverflowError: deep"), shards.failures);
        }
    }

    @Test
    void everyNodeAnswersForEveryPartition() {
        try (ThreeShards shards = new ThreeShards(folder)) {
            for (int partition = 0; partition < ThreeShards.PARTITIONS; partition++) {
                String key = "key" + partition;
                assertEquals(
                        Replies.OK, shards.ask(0, partition, 1, "SET", key, "v").join());
                for (int node = 0; node < 3; node++) {
                    assertEquals(
                            Reply.bulk("v"),
                            shards.ask(node, partition, 1, "GET", key).join());
                }
            }
            assertEquals(List.of(), shards.failures);
        }
    }

    /// The third node reaches both other nodes, so it helps neither of them to depose the other.
    @Test
    void servesNodeThatIsCutFromTheLeaderAlone() {
        try (ThreeShards shards = new ThreeShards(folder)) {
            assertEquals(Reply.number(1), shards.ask(1, 0, 1, "INCR", "k").join());
            shards.cut(0, 1);
            assertEquals(Reply.number(2), shards.ask(1, 0, 1, "INCR", "k").join());
            assertEquals(Reply.number(3), shards.ask(0, 0, 1, "INCR", "k").join());
            assertEquals(List.of(), shards.failures);
        }
    }

    /// The test writes enough for several log segments, so that some are released.
    @Test
    @Full
    void keepsAcknowledgedWritesWhenAllNodesAreKilled() {
        try (ThreeShards shards = new ThreeShards(folder)) {
            for (int round = 0; round < 3; round++) {
                count(shards, round * 500, 500);
                for (int node = 0; node < 3; node++) {
                    shards.kill(node);
                }
                for (int node = 0; node < 3; node++) {
                    shards.start(node);
                }
                assertEquals(
                        Reply.bulk(Integer.toString((round + 1) * 500)),
                        shards.ask(round, 1, 1, "GET", "count").join());
            }
            assertEquals(List.of(), shards.failures);
        }
    }

    /// A term may be recorded only in the log when a node stops. It must not be lost when its segment is released.
    @Full
    @Test
    void keepsTermsOfIdlePartitions() throws IOException {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.restartAll(60_000);
            shards.ask(0, 3, 1, "SET", "idle", "v").join();
            shards.restartAll(50);
            // Write enough for the log to release its old segments.
            count(shards, 0, 2_000);
            for (int node = 0; node < 3; node++) {
                shards.kill(node);
            }
            long terms = 0;
            for (int node = 0; node < 3; node++) {
                terms += shards.stored(node, 3).ballot().term();
            }
            assertTrue(terms >= 2, "a majority voted in term 1, and remembers " + terms);
            assertEquals(List.of(), shards.failures);
        }
    }

    @Test
    void returningNodeReceivesMissedChanges() {
        String large = "x".repeat(10_000);
        try (ThreeShards shards = new ThreeShards(folder)) {
            for (int i = 0; i < 100; i++) {
                shards.ask(0, 0, 1, "SET", "old" + i, "v" + i).join();
            }
            shards.kill(2);
            for (int i = 0; i < 300; i++) {
                shards.ask(0, 0, 1, "SET", "new" + i, large + i).join();
            }
            shards.ask(0, 0, 1, "DEL", "old1", "old2").join();
            shards.start(2);
            for (int i = 0; i < 300; i += 3) {
                shards.ask(0, 0, 1, "SET", "new" + i, "changed" + i).join();
            }
            shards.kill(0);
            // This write needs the third node for a majority.
            assertEquals(Replies.OK, shards.ask(1, 0, 1, "SET", "last", "v").join());
            shards.start(0);
            // The first node lacks the last change, so the third node becomes the leader.
            shards.kill(1);
            for (int i = 0; i < 100; i++) {
                Reply expected = i == 1 || i == 2 ? Replies.NULL : Reply.bulk("v" + i);
                assertEquals(expected, shards.ask(2, 0, 1, "GET", "old" + i).join());
            }
            for (int i = 0; i < 300; i++) {
                String expected = i % 3 == 0 ? "changed" + i : large + i;
                assertEquals(
                        Reply.bulk(expected),
                        shards.ask(2, 0, 1, "GET", "new" + i).join());
            }
            assertEquals(List.of(), shards.failures);
        }
    }

    /// All nodes were restored from backups, and an operator has declared that no other data exists.
    @Test
    void continuesWithRemainingDataAfterRecovery() {
        try (ThreeShards shards = new ThreeShards(folder)) {
            count(shards, 0, 100);
            shards.incarnation = 2;
            shards.restartAll(50);
            CompletableFuture<Reply> early = shards.ask(0, 1, 1, "INCR", "count");
            shards.recover();
            assertEquals(Reply.number(101), early.join());
            count(shards, 101, 100);
            shards.kill(0);
            assertEquals(Reply.bulk("201"), shards.ask(1, 1, 1, "GET", "count").join());
            assertEquals(List.of(), shards.failures);
        }
    }

    private static void count(ThreeShards shards, int from, int count) {
        List<CompletableFuture<Reply>> answers = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            answers.add(shards.ask(0, 1, 7, "INCR", "count"));
            shards.ask(1, 2, 8, "SET", "key" + i % 100, "x".repeat(1_000)).join();
        }
        for (int i = 0; i < count; i++) {
            assertEquals(Reply.number(from + i + 1), answers.get(i).join());
        }
    }

    @Test
    void keepsCountingWhileNodesAreKilledInTurn() {
        try (ThreeShards shards = new ThreeShards(folder)) {
            int acknowledged = 0;
            int unknown = 0;
            for (int round = 0; round < 6; round++) {
                int dead = round % 3;
                shards.kill(dead);
                for (int i = 0; i < 50; i++) {
                    Reply answer = shards.ask((dead + 1 + i % 2) % 3, 0, i, "INCR", "count")
                            .join();
                    acknowledged += answer instanceof Reply.Int ? 1 : 0;
                    unknown += answer instanceof Reply.Int ? 0 : 1;
                }
                shards.start(dead);
            }
            int shown =
                    Integer.parseInt(shards.ask(0, 0, 99, "GET", "count").join().toString());
            assertTrue(shown >= acknowledged && shown <= acknowledged + unknown, shown + " of " + acknowledged);
            assertEquals(0, unknown);
            assertEquals(List.of(), shards.failures);
        }
    }
}
