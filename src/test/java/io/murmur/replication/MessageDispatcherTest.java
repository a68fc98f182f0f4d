package io.murmur.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.Inbox;
import io.murmur.actor.NodeClock;
import io.murmur.actor.coordinator.Coordinators;
import io.murmur.actor.replica.LaneActor;
import io.murmur.leaderless.replica.message.EncodedMerge;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.messaging.pubsub.MemoryHost;
import io.murmur.server.redis.statistics.KeyStatistics;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the dispatcher handles objects when the queue of a lane is full.
final class MessageDispatcherTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);
    private static final int MANY = 100;
    private static final int LARGE_BYTES = 1 << 20;

    private final Inbox<LaneActor.Command> lane = new Inbox<>(10 * MANY, LaneActor.Command::objectBytes);
    private final MessageDispatcher dispatcher = new MessageDispatcher(
            SELF,
            new Coordinators(1, 1, NodeClock.SYSTEM),
            List.of(lane),
            List.of(),
            new Inbox<>(1),
            new Inbox<>(1),
            new Inbox<>(1),
            new Inbox<>(1),
            new Inbox<>(1),
            (_, _) -> {},
            (_, _) -> {},
            _ -> null,
            MemoryHost.alone(BrokerSettings.DEFAULT),
            new KeyStatistics(),
            NodeClock.SYSTEM);

    private static ReplicaRequest merge(int valueBytes, long askedAt) {
        Dot dot = new Dot(new ActorId(OTHER, 1), 1);
        Sibling sibling = new Sibling(dot, 1, new OperationId(1, 1), Value.of("x".repeat(valueBytes)));
        StoredObject object = StoredObject.of(VersionVector.of(dot), List.of(sibling));
        return new ReplicaRequest.Merge(new Routing(1, 0, 1), Key.of("k"), object, List.of(), askedAt);
    }

    @Test
    void acceptsOwnRequestsWhileOtherNodesHaveFilledTheQueue() {
        ReplicaRequest small = merge(1, ReplicaRequest.Merge.UNASKED);
        for (int i = 0; i < 10 * MANY; i++) {
            assertTrue(dispatcher.deliver(OTHER, small));
        }
        assertFalse(dispatcher.deliver(OTHER, small));
        for (int i = 0; i < 10 * MANY; i++) {
            assertTrue(dispatcher.deliver(SELF, small));
        }
        assertFalse(dispatcher.deliver(SELF, small), "the queue of a stalled lane must not grow for ever");
    }

    @Test
    void countsEachRequestOfARun() {
        var merge = (ReplicaRequest.Merge) merge(1, ReplicaRequest.Merge.UNASKED);
        var run = new RunRequest.Merges(
                Collections.nCopies(MANY, EncodedMerge.of(merge.routing(), merge.key(), merge.object(), List.of())));

        for (int i = 0; i < 20; i++) {
            dispatcher.deliver(OTHER, run);
        }
        assertEquals(10 * MANY, lane.size());
        lane.drain(MANY + 1, _ -> {});

        assertEquals(8 * MANY, lane.size());
    }

    @Test
    void dropsLargeUnsolicitedObjectsWhileManyAreQueued() {
        ReplicaRequest repeated = merge(LARGE_BYTES, ReplicaRequest.Merge.UNASKED);
        for (int i = 0; i < MANY; i++) {
            assertTrue(dispatcher.deliver(OTHER, repeated));
        }
        int taken = lane.size();
        assertTrue(taken > 0 && taken < MANY / 2, () -> taken + " objects wait");
        dispatcher.deliver(OTHER, merge(1, ReplicaRequest.Merge.UNASKED));
        assertEquals(taken + 1, lane.size(), "a small one");
        dispatcher.deliver(OTHER, merge(LARGE_BYTES, 0));
        assertEquals(taken + 2, lane.size(), "one that an exchange has fetched, and waits for");
    }
}
