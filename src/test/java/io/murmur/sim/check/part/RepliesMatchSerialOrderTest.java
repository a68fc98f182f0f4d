package io.murmur.sim.check.part;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the checker with histories of one key. It must reject some of them and accept the others.
class RepliesMatchSerialOrderTest {

    private static final Key KEY = Key.of("k");
    private static final CausalPast KNOWN = CausalPast.of(VersionVector.of(new Dot(new ActorId(new NodeId(1), 1), 1)));
    private static final Mutation DELETE = new Mutation.Delete();
    private static final Mutation REMOVE = new RemoveElements(KeyType.SET, List.of(Value.of("x")));
    private static final Mutation PUT =
            new PutElements(KeyType.SET, List.of(new PutElements.Entry(Value.of("x"), null)));

    private final History history = new History(new Partitions(1));
    private long numbers;

    private void told(Mutation mutation, long from, long to, boolean existed, long number) {
        OperationId id = new OperationId(1, ++numbers);
        var put = new ClientOperation.Put(KEY, mutation, null, id, AttemptCount.ONLY, 0);
        var operation = new History.Operation(numbers, KEY, id, true, from);
        Outcome.Written outcome = new Outcome.Written(KNOWN, existed, number);
        operation.end(outcome, to);
        history.add(operation);
        history.note(new Fact.Sent(operation, put));
        history.note(new Fact.Told(operation, put, outcome));
    }

    private int violations() {
        new RepliesMatchSerialOrder(0).check(history);
        return history.violations().size();
    }

    @Test
    void rejectsTwoIncrementsThatDoNotCountEachOther() {
        told(new CounterAdd(1), 0, 10, true, 1);
        told(new CounterAdd(2), 5, 15, true, 2);
        assertEquals(1, violations());
    }

    @Test
    void rejectsTwoIncrementsThatCountEachOther() {
        told(new CounterAdd(1), 0, 10, true, 3);
        told(new CounterAdd(2), 5, 15, true, 3);
        assertEquals(1, violations());
    }

    @Test
    void acceptsIncrementsOfWhichOneCountsTheOther() {
        told(new CounterAdd(1), 0, 10, true, 3);
        told(new CounterAdd(2), 5, 15, true, 2);
        told(new AddToElement(KeyType.HASH, Value.of("f"), 4), 5, 15, true, 4);
        assertEquals(0, violations());
    }

    @Test
    void acceptsIncrementsWithSetInBetween() {
        told(new CounterAdd(1), 0, 10, true, 1);
        told(Mutation.set(Value.of("0")), 8, 9, true, 0);
        told(new CounterAdd(2), 5, 15, true, 2);
        assertEquals(0, violations());
    }

    @ParameterizedTest
    @MethodSource("toldToOne")
    void rejectsSameChangeReportedToTwoClients(Mutation mutation) {
        told(mutation, 0, 10, true, 1);
        told(mutation, 5, 15, true, 1);
        assertEquals(1, violations());
    }

    static List<Mutation> toldToOne() {
        return List.of(DELETE, REMOVE, PUT, new HyperLogLogAdd(HyperLogLog.EMPTY));
    }

    @Test
    void acceptsSecondRemovalAfterElementWasPutAgain() {
        told(REMOVE, 0, 10, true, 1);
        told(PUT, 8, 9, true, 1);
        told(REMOVE, 9, 15, true, 1);
        assertEquals(0, violations());
    }

    @Test
    void acceptsSecondDeleteOfAValueThatArrivedLateOnlyInAPassiveNamespace() {
        told(Mutation.set(Value.of("v")), 0, 5, true, 0);
        told(DELETE, 10, 20, true, 0);
        told(DELETE, 30, 40, true, 0);
        new RepliesMatchSerialOrder(100).check(history);
        assertEquals(List.of(), history.violations());
        assertEquals(1, violations());
    }

    @Test
    void acceptsDeleteReportedToOneClient() {
        told(DELETE, 0, 10, true, 0);
        told(DELETE, 5, 15, false, 0);
        assertEquals(0, violations());
    }
}
