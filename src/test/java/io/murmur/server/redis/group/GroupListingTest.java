package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.consensus.group.caller.Served;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class GroupListingTest {

    /// During a rolling upgrade the leader may not know the command that deletes without an event.
    @Test
    void flushesWithDelWhereTheLeaderIsOfAnEarlierVersion() {
        NodeId leader = new NodeId(1);
        Partitions partitions = new Partitions(1);
        GroupPlan plan = new GroupPlan(
                new Namespaces(Namespace.raft("default", 1, true), List.of()),
                new PartitionMap(1, partitions, List.of(new PartitionMap.ReplicaSet(1, List.of(leader)))));
        Queue<Runnable> tasks = new ArrayDeque<>();
        List<String> sent = new ArrayList<>();
        ClientCommands commands = new ClientCommands(tasks::add, new ClientCommands.Limits(10, 1 << 20));
        commands.open((_, run, _, _) -> run.forEach(call -> {
            sent.add(call.commands().getFirst().text(0));
            Reply reply = sent.getLast().equals("DEL")
                    ? Reply.number(1)
                    : new Reply.Failure("NOTSUPPORTED", "the leader does not know it");
            tasks.add(() -> commands.onReply(call.id(), reply, new Served(leader, 0)));
        }));
        List<Outcome> outcomes = new ArrayList<>();

        new GroupListing(new MemoryOperations(partitions, Runnable::run), () -> plan, commands)
                .submit(
                        new ClientOperation.Put(
                                Key.of("a"), new Mutation.Delete(), null, new OperationId(1, 1), AttemptCount.ONLY, 0),
                        60_000,
                        (outcome, _) -> outcomes.add(outcome));
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }

        assertEquals(List.of("KV.FLUSH", "DEL"), sent);
        assertEquals(List.of(new Outcome.Written(CausalPast.of(VersionVector.EMPTY), true)), outcomes);
    }
}
