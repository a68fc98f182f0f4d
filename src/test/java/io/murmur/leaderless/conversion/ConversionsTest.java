package io.murmur.leaderless.conversion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConversionsTest {
    private static final long PAUSE_MILLIS = 100;
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId FALLBACK = new NodeId(4);
    private static final Namespaces NAMESPACES =
            new Namespaces(TestNamespace.active("default", 2, 2), List.of(TestNamespace.active("sloppy", 2, 2, true)));

    private final Conversions conversions =
            new Conversions(new ConversionSettings(1, PAUSE_MILLIS), NAMESPACES, Safeguards.ALL, 7);
    private final RecordedOutputs<Void> out = new RecordedOutputs<>();
    private long epoch = 1;
    private long millis;

    private Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    private void consider(String key, KeyType type, int size) {
        var writer = new ActorId(SELF, 1);
        List<Sibling> elements = LongStream.rangeClosed(1, size)
                .mapToObj(counter -> new Sibling(
                        new Dot(writer, counter),
                        0,
                        OperationId.NONE,
                        null,
                        null,
                        new Element(type, Value.of("e" + counter))))
                .toList();
        conversions.consider(Key.of(key), StoredObject.of(VersionVector.of(new Dot(writer, size)), elements), now());
    }

    private Conversions.@Nullable Step tickAfter(long passed) {
        millis += passed;
        List<NodeId> replicas = List.of(SELF, new NodeId(2), new NodeId(3));
        ClusterState cluster = TestCluster.of(
                SELF, TestCluster.map(epoch, replicas, List.of(SELF, new NodeId(2), FALLBACK)), _ -> true);
        return conversions.tick(cluster, now(), out);
    }

    private long confirmedAfter(long passed) {
        return Objects.requireNonNull(tickAfter(passed)).write().confirmed();
    }

    @Test
    void leavesListsAndOrdinaryHeadsAlone() {
        consider("list", KeyType.LIST, 100);
        consider("set", KeyType.SET, 1);

        assertTrue(conversions.isEmpty());
    }

    @Test
    void confirmsOnlyMarkThatAllReplicasOfThisEpochHaveStored() {
        consider("k", KeyType.SET, 3);
        assertEquals(0, confirmedAfter(PAUSE_MILLIS));

        conversions.onStepEnded(new WriteResult(true, 5), now());
        assertNull(tickAfter(PAUSE_MILLIS - 1));
        assertEquals(5, confirmedAfter(1));

        conversions.onStepEnded(null, now());
        assertEquals(0, confirmedAfter(PAUSE_MILLIS));

        conversions.onStepEnded(new WriteResult(false, 6), now());
        epoch++;
        assertEquals(0, confirmedAfter(0));

        conversions.onStepEnded(new WriteResult(false, 0), now());
        assertTrue(conversions.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsWhileFallbackNodeHoldsTheKey(boolean holds) {
        consider("sloppy:{a}", KeyType.SET, 3);
        assertNull(tickAfter(PAUSE_MILLIS));

        for (Output<Void> output : out.drain()) {
            if (output instanceof Output.Send<Void>(var to, ReplicaRequest.PurgeVote vote, _)) {
                conversions.onReply(
                        to, new ReplicaReply.PurgeVoted(vote.routing().correlation(), !holds, 0));
            }
        }

        assertEquals(holds, tickAfter(1) == null);
    }
}
