package io.murmur.actor.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.NodeClock;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.machine.trace.ServiceTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the inboxes of the coordinators, and the order in which they are processed.
final class CoordinatorsTest {

    private static final NodeId OTHER = new NodeId(2);
    private static final int MANY = 100;

    private final Coordinators coordinators = new Coordinators(1, MANY, NodeClock.SYSTEM);

    private static CoordinatorInput replyOf(int valueBytes) {
        Dot dot = new Dot(new ActorId(OTHER, 1), 1);
        Sibling sibling = new Sibling(dot, 1, new OperationId(1, 1), Value.of("x".repeat(valueBytes)));
        StoredObject object = StoredObject.of(VersionVector.of(dot), List.of(sibling));
        return new CoordinatorInput.Replied(OTHER, new ReplicaReply.Held(1, object), new ServiceTime(0, 0, 0));
    }

    /// Otherwise more and more operations would be in flight, each holding the objects that it has read.
    @Test
    void processesRepliesBeforeStartingOperations() {
        coordinators.submit(new ClientOperation.Count(0), 1_000, (_, _) -> {});
        coordinators.deliver(replyOf(1), 1);
        List<CoordinatorActor.Command> taken = new ArrayList<>();
        coordinators.inbox(0).drain(MANY, taken::add);
        assertEquals(2, taken.size());
        assertInstanceOf(CoordinatorActor.Command.Input.class, taken.getFirst());
    }

    @Test
    void areBehindUntilLargeObjectsAreProcessed() {
        for (int i = 0; i < MANY; i++) {
            coordinators.deliver(replyOf(1), 1);
        }
        assertFalse(coordinators.areBehind());
        for (int i = 0; i < MANY; i++) {
            coordinators.deliver(replyOf(1 << 20), 1);
        }
        assertTrue(coordinators.areBehind());
        coordinators.inbox(0).drain(2 * MANY, _ -> {});
        assertFalse(coordinators.areBehind());
    }

    /// A coordinator knows only the writes that it has seen, and a program must follow those of all its keys.
    @Test
    void keysOfOneSlotShareACoordinator() {
        var several = new Coordinators(4, MANY, NodeClock.SYSTEM);
        for (int i = 0; i < MANY; i++) {
            several.submit(new ClientOperation.Get(Key.of("{tag}" + i), 0), 1_000, (_, _) -> {});
        }
        assertEquals(
                1,
                IntStream.range(0, 4)
                        .filter(index -> several.inbox(index).size() > 0)
                        .count());
    }
}
