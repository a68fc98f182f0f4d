package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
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
import io.murmur.server.redis.OperationRouter;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

        new OperationRouter(new MemoryOperations(partitions, Runnable::run), () -> plan, commands)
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

    @ParameterizedTest
    @CsvSource({
        "new:, default, 1",
        "default:, default, 1",
        "locks:, locks, 4",
        "spread:, spread, 4",
        "cache:, leaderless, 4"
    })
    void listsOnlyTheNamespaceOfTheExample(String example, String source, int pages) {
        NodeId leader = new NodeId(1);
        Partitions partitions = new Partitions(4);
        GroupPlan plan = new GroupPlan(
                new Namespaces(
                        Namespace.raft("default", 1, true),
                        List.of(
                                Namespace.paxos("locks", 1),
                                TestNamespace.active("cache", 1, 1),
                                Namespace.raft("spread", 1, false))),
                new PartitionMap(
                        1, partitions, Collections.nCopies(4, new PartitionMap.ReplicaSet(1, List.of(leader)))));
        ClientCommands commands = new ClientCommands(Runnable::run, new ClientCommands.Limits(10, 1 << 20));
        commands.open((group, run, _, _) -> {
            Reply key = Reply.bulk(plan.namespaceOf(group).name());
            Reply page = new Reply.Array(List.of(Reply.number(0), new Reply.Bool(true), key));
            run.forEach(call -> commands.onReply(call.id(), page, new Served(leader, 0)));
        });
        OperationRouter listing = new OperationRouter(
                (_, _, receiver) ->
                        receiver.onOutcome(new Outcome.Listed(List.of(Key.of("leaderless")), 0, true), null),
                () -> plan,
                commands);
        List<Key> keys = new ArrayList<>();

        for (int partition = 0; partition < partitions.count(); partition++) {
            listing.listNamespaceOf(
                    Key.of(example),
                    new ClientOperation.List(partition, 0, 10, 0),
                    60_000,
                    (outcome, _) -> keys.addAll(((Outcome.Listed) outcome).keys()));
        }

        assertEquals(Collections.nCopies(pages, Key.of(source)), keys);
    }
}
