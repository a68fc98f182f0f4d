package io.murmur.server.redis.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.core.machine.Key;
import io.murmur.core.machine.NodeId;
import io.murmur.core.namespace.Namespace;
import io.murmur.core.namespace.Namespaces;
import io.murmur.core.operation.message.AttemptCount;
import io.murmur.core.operation.message.ClientOperation;
import io.murmur.core.operation.message.Failure;
import io.murmur.core.operation.message.Outcome;
import io.murmur.core.ring.PartitionMap;
import io.murmur.core.ring.Partitions;
import io.murmur.core.value.OperationId;
import io.murmur.core.value.change.Lifetime;
import io.murmur.core.value.change.Mutation;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.PartitionPlan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RaftOperationsTest {

    /// The outcome of an operation that its leader leaves unanswered.
    private static Outcome afterTimeout(ClientOperation operation) {
        var map = new PartitionMap(
                1, new Partitions(1), List.of(new PartitionMap.ReplicaSet(1, List.of(new NodeId(1)))));
        var plan = new PartitionPlan(new Namespaces(Namespace.led("default", 1, true), List.of()), map);
        var commands = new ClientCommands(Runnable::run, new ClientCommands.Limits(10, 1 << 20));
        commands.open((_, call, _) -> commands.gaveUp(call.id(), true));
        List<Outcome> outcomes = new ArrayList<>();
        new RaftOperations((_, _, _) -> {}, () -> plan, commands)
                .submit(operation, 3_600_000, (outcome, _) -> outcomes.add(outcome));
        return outcomes.getFirst();
    }

    @Test
    void onlyAWriteThatTimesOutIsUnknown() {
        Outcome notExecuted = new Outcome.Failed(Failure.TRY_AGAIN);
        assertEquals(notExecuted, afterTimeout(new ClientOperation.Count(0)));
        assertEquals(notExecuted, afterTimeout(new ClientOperation.List(0, 0, 10, 0)));
        assertEquals(notExecuted, afterTimeout(new ClientOperation.Get(Key.of("k"), 0)));
        var delete = new ClientOperation.Put(
                Key.of("k"), Mutation.of(null, Lifetime.PLAIN), null, new OperationId(1, 1), AttemptCount.ONLY, 0);
        assertEquals(new Outcome.Failed(Failure.UNKNOWN), afterTimeout(delete));
    }
}
