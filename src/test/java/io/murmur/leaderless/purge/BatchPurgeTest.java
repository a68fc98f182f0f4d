package io.murmur.leaderless.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Expiry;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the purging of batches in virtual time, with a model of three replicas. A is the first replica of the only
/// partition.
@Execution(ExecutionMode.CONCURRENT)
class BatchPurgeTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final PartitionMap MAP = TestCluster.map(1, List.of(A, B, C));
    private static final long WAVE = PurgeSettings.DEFAULT.waveMillis();
    private static final long TICK = 50;
    private static final int PAGE_KEYS = 1_000;

    /// The deleted keys that are not purged, with the time of their deletion.
    private final Map<Key, Long> deleted = new LinkedHashMap<>();

    private final Namespaces namespaces = new Namespaces(TestNamespace.active("default", 2, 2, false), List.of());
    private boolean mayBatch = true;
    private boolean isReachable = true;
    private final PurgeMachine machine = new PurgeMachine(
            cluster(), () -> namespaces, () -> mayBatch, PurgeSettings.DEFAULT, new DialogueTable(7).openPermanent());

    /// The time that C needs to get a delete.
    private long lagMillis;

    private int examinedMax = Integer.MAX_VALUE;
    private long incarnationsAtC = 5;
    private long millis;
    private int nextKey;
    private int votes;
    private int scans;

    private ClusterState cluster() {
        return TestCluster.of(A, MAP, node -> isReachable || !node.equals(C));
    }

    private void step(PurgeInput input) {
        RecordedOutputs<PurgeNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster(), new Now(millis * 1_000_000, millis), out);
        for (Output<PurgeNotice> output : out.drain()) {
            if (output instanceof Output.Send<PurgeNotice>(var to, var message, _)) {
                answer(to, message);
            }
        }
    }

    private void answer(NodeId replica, Message request) {
        if (request instanceof ReplicaRequest.PurgeBatchVote(var routing, var keys)) {
            votes += replica.equals(A) ? 1 : 0;
            List<KeyVote> keyVotes = keys.stream()
                    .limit(replica.equals(B) ? examinedMax : Integer.MAX_VALUE)
                    .map(key -> voteOf(replica, key.key()))
                    .toList();
            long incarnations = replica.equals(C) ? incarnationsAtC : 5;
            step(new PurgeInput.Replied(
                    replica, new ReplicaReply.PurgeBatchVoted(routing.correlation(), keyVotes, incarnations)));
        } else if (request instanceof ReplicaRequest.PurgeBatch(var routing, var keys)) {
            if (replica.equals(C)) {
                keys.forEach(key -> assertEquals(KeyVote.AGREES, voteOf(C, key.key())));
                keys.forEach(key -> deleted.remove(key.key()));
            }
            step(new PurgeInput.Replied(replica, new ReplicaReply.Stored(routing.correlation())));
        } else if (request instanceof SyncRequest.ListDead list) {
            scans += list.segment() == 0 ? 1 : 0;
            step(new PurgeInput.Listed(page(list)));
        }
    }

    private KeyVote voteOf(NodeId replica, Key key) {
        Long since = deleted.get(key);
        boolean hasDelete = since != null && (!replica.equals(C) || millis >= since + lagMillis);
        return hasDelete ? KeyVote.AGREES : KeyVote.OBSOLETE;
    }

    /// Lists as many segments as hold about one page of keys.
    private SyncReply page(SyncRequest.ListDead list) {
        int end =
                Math.min(MerkleTree.SEGMENTS, list.segment() + MerkleTree.SEGMENTS * PAGE_KEYS / (1 + deleted.size()));
        List<ListedKey> keys = deleted.keySet().stream()
                .filter(key -> MerkleTree.segmentOf(key.hash()) >= list.segment())
                .filter(key -> MerkleTree.segmentOf(key.hash()) < end)
                .map(key -> new ListedKey(0, key, 1))
                .toList();
        return new SyncReply.DeadListed(list.correlation(), end, keys, Expiry.NEVER);
    }

    private void pass(long duration, int deletesPerTick) {
        for (long end = millis + duration; millis < end; ) {
            millis += TICK;
            step(new PurgeInput.Ticked(true));
            for (int i = 0; i < deletesPerTick; i++) {
                Key key = Key.of("key" + nextKey++);
                deleted.put(key, millis);
                step(new PurgeInput.Died(new ReplicaNotice.KeyDeleted(0, key, 1)));
            }
        }
    }

    @Test
    void keepsUpWithTenThousandDeletesASecondWhileAReplicaLags() {
        lagMillis = 1_000;
        pass(15_000, 500);
        assertTrue(deleted.size() < 30_000, deleted.size() + " keys wait");
        pass(2 * WAVE, 0);
        assertEquals(Map.of(), deleted);
        assertEquals(0, machine.waiting());
        assertEquals(1, scans, "only the scan after the start");
    }

    @Test
    void usesOneVoteForEachWave() {
        pass(20 * WAVE, 2);
        assertTrue(votes <= 20, votes + " votes");
        assertTrue(deleted.size() <= 2 * 2 * WAVE / TICK, deleted.size() + " keys wait");
    }

    @Test
    void retriesKeysThatAReplicaLacksWithoutAScan() {
        lagMillis = WAVE + 1_000;
        pass(20 * WAVE, 2);
        pass(5 * WAVE, 0);
        assertEquals(Map.of(), deleted);
        assertEquals(1, scans);
    }

    @Test
    void drainsTheBacklogSoonAfterAReplicaReturns() {
        isReachable = false;
        pass(20_000, 250);
        pass(PurgeSettings.DEFAULT.rescanDelayMillis(), 0);
        assertEquals(100_000, deleted.size());
        assertTrue(machine.waiting() < 70_000, "a scan finds the others");
        isReachable = true;
        pass(5 * WAVE, 0);
        assertEquals(0, deleted.size());
    }

    @Test
    void votesRarelyWhileAReplicaCatchesUp() {
        lagMillis = Integer.MAX_VALUE;
        pass(5_000, 100);
        pass(300_000, 0);
        assertTrue(votes < 10, votes + " votes");
        lagMillis = 0;
        step(new PurgeInput.Agreed(C, List.of(0)));
        pass(PurgeSettings.DEFAULT.rescanDelayMillis() + 2 * WAVE, 0);
        assertEquals(0, deleted.size());
    }

    @Test
    void forgetsKeysThatWereWrittenAgain() {
        pass(TICK, 10);
        deleted.clear();
        pass(3 * PurgeSettings.DEFAULT.rescanDelayMillis(), 0);
        assertEquals(List.of(1, 1, 0), List.of(votes, scans, machine.waiting()));
    }

    @Test
    void continuesAtOnceWithKeysThatAReplicaHasNotExamined() {
        examinedMax = 2;
        pass(TICK, 10);
        pass(WAVE + 5 * TICK, 0);
        assertEquals(Map.of(), deleted);
        assertEquals(5, votes);
    }

    @Test
    void ignoresVotesFromBeforeDataLoss() {
        incarnationsAtC = 6;
        pass(TICK, 10);
        pass(4 * WAVE, 0);
        assertEquals(10, deleted.size());
    }

    @Test
    void sendsBatchesOnlyWhenAllNodesSupportThem() {
        mayBatch = false;
        pass(TICK, 10);
        pass(4 * WAVE, 0);
        assertEquals(0, votes);
        mayBatch = true;
        pass(3 * WAVE, 0);
        assertEquals(Map.of(), deleted);
    }

    @Test
    void scansAfterNoticesWereLost() {
        pass(2 * WAVE, 0);
        deleted.put(Key.of("unreported"), millis);
        step(new PurgeInput.NoticesLost());
        pass(PurgeSettings.DEFAULT.rescanDelayMillis() + 2 * WAVE, 0);
        assertEquals(Map.of(), deleted);
    }
}
