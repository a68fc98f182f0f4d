package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a data directory that lost data. In simulation seed 2, a data directory was restored from an old copy and
/// ran briefly before this was detected. The node marked as void the counters of writes that it had made after the
/// copy, and that the other replica holds.
class ReincarnationTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final int KEYS = 10;
    private static final int LEFT = 4;
    private static final long MINUTE = 60_000;

    private final Partitions partitions = new Partitions(1);

    private static ExchangeSettings paced(Safeguards safeguards) {
        return new ExchangeSettings(
                1_000,
                100,
                500,
                4,
                4_096,
                4 << 20,
                new ByteRate.Fixed(1 << 20),
                60_000,
                64,
                256,
                SweepSettings.DEFAULT,
                safeguards);
    }

    /// Returns how many of its own writes the node holds when it reports that the rebuild is complete.
    private int heldWhenWhole(Safeguards safeguards) {
        ModelNode a = new ModelNode(A, B, partitions, paced(safeguards));
        ModelNode b = new ModelNode(B, A, partitions, paced(safeguards));
        ActorId writer = new ActorId(B, 1);
        for (int number = 1; number <= KEYS; number++) {
            a.write(writer, number, Key.of("key" + number), Value.of("v"));
            if (number <= LEFT) {
                b.write(writer, number, Key.of("key" + number), Value.of("v"));
            }
        }
        b.voidOwn(0, LEFT + 1, KEYS);
        ModelNode reborn = b.reborn(A, paced(safeguards));
        var cluster = ClusterState.of(B, Planner.firstMap(List.of(A, B), partitions, 2));
        Rebuild bootstrap = Rebuild.of(() -> 2, safeguards);
        reborn.needs(bootstrap.sourcesNeeded(cluster));
        boolean whole = new TwoNodeExchange(a, reborn)
                .runUntil(
                        () -> {
                            reborn.notices().forEach(bootstrap::recordProgress);
                            return bootstrap.isDone(cluster);
                        },
                        MINUTE);
        assertTrue(whole);
        return reborn.size();
    }

    @Test
    void rebuildRecoversWritesMarkedAsVoid() {
        assertEquals(KEYS, heldWhenWhole(Safeguards.ALL));
    }

    @Test
    void losesWritesIfOldIncarnationClockIsKept() {
        assertEquals(LEFT, heldWhenWhole(Safeguards.without(Safeguard.FORGET_OWN_EARLIER_EVENTS)));
    }

    /// B and C acknowledged a write. Then B loses the write while C is unreachable. A never had it.
    private boolean isWholeWithoutC(Safeguards safeguards) {
        ModelNode a = new ModelNode(A, B, partitions, paced(safeguards));
        ModelNode b = new ModelNode(B, A, partitions, paced(safeguards)).reborn(A, paced(safeguards));
        a.write(new ActorId(A, 1), 1, Key.of("another key"), Value.of("v"));
        var cluster = ClusterState.of(B, Planner.firstMap(List.of(A, B, new NodeId(0xC)), partitions, 3));
        Rebuild bootstrap = Rebuild.of(() -> 2, safeguards);
        b.needs(bootstrap.sourcesNeeded(cluster));
        return new TwoNodeExchange(a, b)
                .runUntil(
                        () -> {
                            b.notices().forEach(bootstrap::recordProgress);
                            return bootstrap.isDone(cluster);
                        },
                        MINUTE);
    }

    @Test
    void rebuildWaitsForUnreachableReplicaThatMayHoldMore() {
        assertFalse(isWholeWithoutC(Safeguards.ALL));
        assertTrue(isWholeWithoutC(Safeguards.without(Safeguard.BOOTSTRAP_FROM_ENOUGH)));
    }
}
