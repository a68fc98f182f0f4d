package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.resp.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Another protocol shares the log of a shard with Raft.
final class SecondProtocolTest {

    private static final int COUNTING = ThreeShards.PARTITIONS;
    private static final int NEVER = 600_000;

    @Test
    void parkedWorkRunsBeforeNewMessagesFillAnotherRecord(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.protocols = (_, raft) -> List.of(raft, new CountingProtocol(new GroupId(COUNTING)));
            shards.restartAll(NEVER);
            shards.follow(COUNTING, Replicas.first(List.of(shards.nodeAt(0))));
            assertEquals(Reply.number(1), shards.ask(0, COUNTING, 1, "PING").join());
            shards.stopClocks();

            List<CompletableFuture<Reply>> replies = new ArrayList<>();
            shards.on(0, _ -> {
                for (String command : List.of("PARK", "FILL", "FILL", "FILL")) {
                    replies.add(shards.ask(0, COUNTING, 2L + replies.size(), command));
                }
            });

            assertEquals(Reply.number(3), replies.getFirst().join());
        }
    }

    @Test
    void replaysTheRecordsOfEachProtocolAndSkipsThoseOfADroppedGroup(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.protocols = (_, raft) -> List.of(raft, new CountingProtocol(new GroupId(COUNTING)));
            shards.restartAll(NEVER);
            shards.follow(COUNTING, Replicas.first(List.of(shards.nodeAt(0))));
            assertEquals(Reply.number(1), shards.ask(1, COUNTING, 1, "PING").join());
            assertEquals(Reply.number(1), shards.ask(1, 0, 1, "INCR", "a").join());
            assertEquals(Reply.number(2), shards.ask(2, COUNTING, 1, "PING").join());

            shards.restartAll(NEVER);
            assertEquals(Reply.number(3), shards.ask(1, COUNTING, 1, "PING").join());
            assertEquals(Reply.number(2), shards.ask(1, 0, 1, "INCR", "a").join());

            shards.follow(COUNTING, Replicas.first(List.of(shards.nodeAt(1))));
            shards.restartAll(NEVER);
            assertEquals(Reply.number(3), shards.ask(0, 0, 1, "INCR", "a").join());
            assertEquals(List.of(), shards.failures);
        }
    }
}
