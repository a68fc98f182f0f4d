package io.murmur.leaderless.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the fallback node D delays the purge of the sloppy keys that it may hold, and of no others. The replicas
/// A, B and C agree to every purge.
@ParameterizedClass
@ValueSource(booleans = {false, true})
class FallbackPurgeTest {
    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final NodeId D = new NodeId(0xD);
    private static final PartitionMap MAP = TestCluster.map(1, List.of(A, B, C), List.of(B, C, D));
    private static final Namespaces NAMESPACES =
            new Namespaces(TestNamespace.active("default", 2, 2), List.of(TestNamespace.active("sloppy", 2, 2, true)));
    private static final Key HELD = Key.of("sloppy:held");
    private static final Key ABSENT = Key.of("sloppy:absent");
    private static final Key STRICT = Key.of("strict");

    enum Fallback {
        VOTES,
        UNREACHABLE,
        SILENT,
        HAS_LOST_DATA,
        OLDER_RELEASE
    }

    private final boolean usesBatches;
    private final Set<Key> deleted = new TreeSet<>(List.of(HELD, ABSENT, STRICT));
    private final Set<Key> atFallback = new TreeSet<>(List.of(HELD));
    private Fallback fallback = Fallback.VOTES;
    private PurgeMachine machine;
    private long millis;

    FallbackPurgeTest(boolean usesBatches) {
        this.usesBatches = usesBatches;
        this.machine = machineWith(Safeguards.ALL);
    }

    @Test
    void keepsTheDeleteUntilTheFallbackNodeHasHandedOffTheKey() {
        assertEquals(Set.of(HELD), deletesLeft());
        atFallback.clear();
        assertEquals(Set.of(), deletesLeft());
    }

    @ParameterizedTest
    @EnumSource(names = {"UNREACHABLE", "SILENT", "HAS_LOST_DATA"})
    void keepsOnlySloppyKeysWhileTheFallbackNodeCannotVote(Fallback state) {
        fallback = state;
        assertEquals(Set.of(HELD, ABSENT), deletesLeft());
        fallback = Fallback.VOTES;
        assertEquals(Set.of(HELD), deletesLeft());
    }

    @Test
    void doesNotWaitForANodeOfAnOlderRelease() {
        fallback = Fallback.OLDER_RELEASE;
        assertEquals(Set.of(), deletesLeft());
    }

    @Test
    void purgesWhatTheFallbackNodeHoldsWithoutTheSafeguard() {
        machine = machineWith(Safeguards.without(Safeguard.PURGE_ASKS_FALLBACKS));
        assertEquals(Set.of(), deletesLeft());
    }

    private PurgeMachine machineWith(Safeguards safeguards) {
        var settings = new PurgeSettings(300, 16, 64, 200, 3, 2_000, 1_000_000, safeguards);
        return new PurgeMachine(
                cluster(), () -> NAMESPACES, () -> usesBatches, settings, new DialogueTable(7).openPermanent());
    }

    private ClusterState cluster() {
        return TestCluster.of(A, MAP, node -> fallback != Fallback.UNREACHABLE || !node.equals(D));
    }

    /// Lets ten seconds pass.
    private Set<Key> deletesLeft() {
        for (int tick = 0; tick < 200; tick++) {
            millis += 50;
            step(new PurgeInput.Ticked(true));
        }
        return deleted;
    }

    private void step(PurgeInput input) {
        RecordedOutputs<PurgeNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster(), new Now(millis * 1_000_000, millis), out);
        for (Output<PurgeNotice> output : out.drain()) {
            if (output instanceof Output.Send<PurgeNotice>(_, SyncRequest.ListDead list, _)) {
                List<ListedKey> keys =
                        deleted.stream().map(key -> new ListedKey(0, key, 1)).toList();
                step(new PurgeInput.Listed(
                        new SyncReply.DeadListed(list.correlation(), MerkleTree.SEGMENTS, keys, Expiry.NEVER)));
            } else if (output instanceof Output.Send<PurgeNotice>(var to, ReplicaRequest request, _)
                    && (fallback != Fallback.SILENT || !to.equals(D))) {
                step(new PurgeInput.Replied(to, replyOf(to, request)));
            }
        }
    }

    private ReplicaReply replyOf(NodeId node, ReplicaRequest request) {
        long correlation = request.routing().correlation();
        Predicate<Key> agrees = key -> !node.equals(D) || !atFallback.contains(key);
        if (node.equals(D) && fallback != Fallback.VOTES) {
            return new ReplicaReply.Refused(
                    correlation, fallback == Fallback.OLDER_RELEASE ? Refusal.NOT_AN_OWNER : Refusal.BOOTSTRAPPING);
        } else if (request instanceof ReplicaRequest.PurgeVote vote) {
            return new ReplicaReply.PurgeVoted(correlation, agrees.test(vote.key()), 5);
        } else if (request instanceof ReplicaRequest.PurgeBatchVote vote) {
            return new ReplicaReply.PurgeBatchVoted(
                    correlation,
                    vote.keys().stream()
                            .map(key -> agrees.test(key.key()) ? KeyVote.AGREES : KeyVote.NOT_YET)
                            .toList(),
                    5);
        } else if (request instanceof ReplicaRequest.Purge purge) {
            deleted.remove(purge.key());
        } else if (request instanceof ReplicaRequest.PurgeBatch purge) {
            purge.keys().forEach(key -> deleted.remove(key.key()));
        }
        return new ReplicaReply.Stored(correlation);
    }
}
