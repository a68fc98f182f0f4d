package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.RowPage;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.ServiceTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests how the coordinator on node A builds a page of keys from the replies of R replicas. All partitions are on C,
/// A and B.
class ScanPageTest {

    private static final List<Key> KEYS = IntStream.range(0, 70)
            .mapToObj(number -> Key.of("k" + number))
            .sorted()
            .toList();
    private static final long WALL = 1_700_000;

    private final Set<NodeId> reachable = new TreeSet<>(List.of(A, B, C));
    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private CoordinatorMachine coordinator = coordinator(Safeguards.ALL, 1);
    private long millis;
    private long tickets;

    /// @param passiveReads R of a second namespace
    private CoordinatorMachine coordinator(Safeguards safeguards, int passiveReads) {
        var namespaces = new Namespaces(
                TestNamespace.active("default", 2, 2), List.of(TestNamespace.passive("p", passiveReads)));
        var settings =
                new CoordinatorSettings(new ReplicationLimits(40, 20, 200, 60, 100, 3, 100, 1 << 20), safeguards);
        return new CoordinatorMachine(cluster(), namespaces, settings, 5);
    }

    private ClusterState cluster() {
        return TestCluster.of(A, TestCluster.map(70, List.of(C, A, B)), node -> reachable.contains(node));
    }

    private List<Output<Outcome>> tell(CoordinatorInput input) {
        coordinator.on(input, cluster(), new Now(millis * 1_000_000, WALL), out);
        coordinator.messagesSent(millis * 1_000_000);
        return out.drain();
    }

    private List<Output<Outcome>> list() {
        return submit(new ClientOperation.List(0, -5, 100, 0));
    }

    private List<Output<Outcome>> submit(ClientOperation.List list) {
        return tell(new CoordinatorInput.Submitted(++tickets, list, 1000, OperationHarness.trace()));
    }

    private List<Output<Outcome>> tick(long passed) {
        millis += passed;
        return tell(new CoordinatorInput.Ticked());
    }

    private List<Output<Outcome>> reply(NodeId from, ReplicaReply reply) {
        return tell(new CoordinatorInput.Replied(from, reply, ServiceTime.unknown(millis)));
    }

    private static <M extends ReplicaRequest> List<M> requests(Class<M> type, List<Output<Outcome>> outputs) {
        List<M> requests = new ArrayList<>();
        for (Output<Outcome> output : outputs) {
            if (output instanceof Output.Send<Outcome>(_, var message, _) && type.isInstance(message)) {
                requests.add(type.cast(message));
            }
        }
        return requests;
    }

    private static long correlationOf(List<Output<Outcome>> outputs) {
        return requests(ReplicaRequest.ListRows.class, outputs)
                .getFirst()
                .routing()
                .correlation();
    }

    private static ReplicaReply rows(long correlation, Visibility shown, Key... keys) {
        List<ListedRow> rows =
                Stream.of(keys).map(key -> new ListedRow(key, 7, shown)).toList();
        return new ReplicaReply.RowsListed(correlation, rows, 0, true);
    }

    private List<Output<Outcome>> answered(Outcome outcome) {
        return List.of(new Output.Answer<>(tickets, outcome));
    }

    private List<Output<Outcome>> listed(Key... keys) {
        return answered(new Outcome.Listed(List.of(keys), 0, true));
    }

    @Test
    void asksAsManyReplicasAsAReadOfAnyKeyWould() {
        List<Output<Outcome>> outputs = list();
        assertEquals(List.of(A, C), receivers(outputs));
        ReplicaRequest.ListRows asked =
                requests(ReplicaRequest.ListRows.class, outputs).getFirst();
        assertEquals(-5, asked.fromHash());
        assertEquals(100, asked.limit());
        assertEquals(WALL, asked.wallMillis());
        assertEquals(List.of(), reply(C, rows(correlationOf(outputs), Visibility.LIVING, KEYS.get(0))));
        assertEquals(listed(KEYS.get(0)), reply(A, rows(correlationOf(outputs), Visibility.LIVING, KEYS.get(0))));
        coordinator = coordinator(Safeguards.ALL, 3);
        assertEquals(List.of(A, C, B), receivers(list()));
        reachable.remove(B);
        List<Output<Outcome>> refused = list();
        assertEquals(answered(new Outcome.Failed(Failure.TOO_FEW_OWNERS)), refused);
    }

    @Test
    void failsWhenTooFewReplicasAreReachable() {
        reachable.removeAll(List.of(B, C));
        List<Output<Outcome>> refused = list();
        assertEquals(answered(new Outcome.Failed(Failure.TOO_FEW_OWNERS)), refused);
        assertEquals(0, coordinator.inFlight());
    }

    @Test
    void replacesRefusingOrSilentReplicas() {
        long refused = correlationOf(list());
        assertEquals(List.of(B), receivers(reply(C, new ReplicaReply.Refused(refused, Refusal.BOOTSTRAPPING))));
        assertEquals(List.of(), reply(A, rows(refused, Visibility.LIVING, KEYS.get(0))));
        assertEquals(listed(KEYS.get(0)), reply(B, rows(refused, Visibility.LIVING, KEYS.get(0))));
        long silent = correlationOf(list());
        assertEquals(List.of(), reply(A, rows(silent, Visibility.LIVING, KEYS.get(0))));
        assertEquals(List.of(B), receivers(tick(200)));
        // A replica that has replied is not asked again.
        assertEquals(List.of(C), receivers(tick(200)));
        assertEquals(List.of(B), receivers(tick(200)));
        // Its reply does not count twice.
        assertEquals(List.of(), reply(A, rows(silent, Visibility.LIVING, KEYS.get(0))));
        assertEquals(listed(KEYS.get(0)), reply(B, rows(silent, Visibility.LIVING, KEYS.get(0))));
    }

    @Test
    void isRetryableWhenTooFewReplyInTime() {
        long correlation = correlationOf(list());
        reply(A, rows(correlation, Visibility.LIVING, KEYS.get(0)));
        assertEquals(answered(new Outcome.Failed(Failure.TRY_AGAIN)), tick(1000));
        assertEquals(List.of(), reply(C, rows(correlation, Visibility.LIVING, KEYS.get(0))));
        assertEquals(0, coordinator.inFlight());
    }

    /// A holds a key whose delete it missed, and lacks a key that was written while it was unreachable.
    @Test
    void readsDifferingKeysAndOmitsDeletedOnes() {
        Key deleted = KEYS.get(0);
        Key missed = KEYS.get(2);
        long correlation = correlationOf(list());
        reply(A, rows(correlation, Visibility.LIVING, deleted, KEYS.get(1)));
        List<Output<Outcome>> asked = reply(C, rows(correlation, Visibility.LIVING, KEYS.get(1), missed));
        List<ReplicaRequest.Read> reads = requests(ReplicaRequest.Read.class, asked);
        assertEquals(
                List.of(deleted, deleted, missed, missed),
                reads.stream().map(ReplicaRequest.Read::key).toList());
        assertEquals(List.of(A, C, A, C), receivers(asked));
        long ofDeleted = reads.get(0).routing().correlation();
        long ofMissed = reads.get(2).routing().correlation();
        assertEquals(List.of(), held(A, ofDeleted, StoredObject.ABSENT));
        assertEquals(List.of(), held(C, ofDeleted, StoredObject.ABSENT));
        assertEquals(List.of(), held(C, ofMissed, object(B, 1, "v")));
        assertEquals(listed(KEYS.get(1), missed), held(A, ofMissed, object(B, 1, "v")));
        assertEquals(0, coordinator.inFlight());
    }

    @Test
    void reportsAgreementOnlyIfAllReplicasHaveTheSameObject() {
        Key agreed = KEYS.get(0);
        Key missed = KEYS.get(1);
        long ofTwo = correlationOf(submit(new ClientOperation.List(0, 0, 100, 0, 2)));
        reply(A, rows(ofTwo, Visibility.LIVING, agreed));
        assertEquals(listed(agreed), reply(C, rows(ofTwo, Visibility.LIVING, agreed)));

        long ofAll = correlationOf(submit(new ClientOperation.List(0, 0, 100, 0, 3)));
        reply(A, rows(ofAll, Visibility.LIVING, agreed));
        reply(B, rows(ofAll, Visibility.LIVING, agreed, missed));
        List<Output<Outcome>> asked = reply(C, rows(ofAll, Visibility.LIVING, agreed, missed));
        long ofMissed =
                requests(ReplicaRequest.Read.class, asked).getFirst().routing().correlation();
        held(B, ofMissed, object(B, 1, "v"));
        held(C, ofMissed, object(B, 1, "v"));
        List<Output<Outcome>> last = held(A, ofMissed, object(B, 1, "v"));
        assertEquals(answered(new Outcome.Listed(List.of(agreed, missed), 0, true, List.of(agreed))), last);
    }

    private List<Output<Outcome>> held(NodeId from, long correlation, StoredObject object) {
        return reply(from, new ReplicaReply.Held(correlation, object));
    }

    @Test
    void failsIfReadOfDifferingKeyFails() {
        long correlation = correlationOf(list());
        reply(A, rows(correlation, Visibility.LIVING));
        List<Output<Outcome>> asked = reply(C, rows(correlation, Visibility.LIVING, KEYS.get(0), KEYS.get(1)));
        long read =
                requests(ReplicaRequest.Read.class, asked).getFirst().routing().correlation();
        held(A, read, StoredObject.ABSENT);
        assertEquals(answered(new Outcome.Failed(Failure.TRY_AGAIN)), tick(1000));
        // The reads are abandoned.
        assertEquals(List.of(), held(C, read, StoredObject.ABSENT));
        assertEquals(List.of(), tick(1000));
        assertEquals(0, coordinator.inFlight());
    }

    /// The concurrent reads are limited for each page, which ends at that limit. They are also limited across all
    /// pages.
    @Test
    void readsABoundedNumberOfKeysAtOnce() {
        Key[] all = KEYS.toArray(new Key[0]);
        List<Output<Outcome>> last = List.of();
        for (int pages = 0; pages < 17; pages++) {
            long correlation = correlationOf(list());
            reply(A, rows(correlation, Visibility.LIVING));
            last = reply(C, rows(correlation, Visibility.LIVING, all));
            assertEquals(
                    pages < 16 ? 2 * ScanMachine.UNCERTAIN_KEYS_MAX : 0,
                    receivers(last).size());
        }
        assertEquals(answered(new Outcome.Failed(Failure.OVERLOADED)), last);
        assertEquals(16, coordinator.inFlight());
        List<Output<Outcome>> failed = tick(1000);
        assertEquals(16, failed.size());
        long correlation = correlationOf(list());
        reply(A, rows(correlation, Visibility.LIVING));
        List<Output<Outcome>> asked = reply(C, rows(correlation, Visibility.LIVING, all));
        for (ReplicaRequest.Read read : requests(ReplicaRequest.Read.class, asked)) {
            long number = read.routing().correlation();
            last = Stream.of(held(A, number, object(B, 1, "v")), held(C, number, object(B, 1, "v")))
                    .flatMap(List::stream)
                    .toList();
            if (!last.isEmpty()) {
                break;
            }
        }
        Key[] first = KEYS.subList(0, ScanMachine.UNCERTAIN_KEYS_MAX).toArray(new Key[0]);
        long next = KEYS.get(ScanMachine.UNCERTAIN_KEYS_MAX).hash();
        assertEquals(answered(new Outcome.Listed(List.of(first), next, false)), last);
    }

    @Test
    void withoutSafeguardsTrustsOneReplica() {
        coordinator = coordinator(Safeguards.without(Safeguard.LIST_FROM_ENOUGH), 1);
        assertEquals(List.of(A), receivers(list()));
        coordinator = coordinator(Safeguards.without(Safeguard.READ_DISPUTED_KEYS), 1);
        long correlation = correlationOf(list());
        reply(A, rows(correlation, Visibility.LIVING, KEYS.get(0)));
        assertEquals(listed(KEYS.get(0)), reply(C, rows(correlation, Visibility.NOTHING)));
        assertTrue(coordinator.inFlight() <= 1);
    }

    @Test
    void listsExpiredKeysOnlyForAFlush() {
        assertLists(false);
        assertLists(true, KEYS.get(0));
        coordinator = coordinator(Safeguards.without(Safeguard.FLUSH_EXPIRED_KEYS), 1);
        assertLists(true);
    }

    /// The replicas hold one expired key and one deleted key.
    private void assertLists(boolean includesExpired, Key... expected) {
        List<Output<Outcome>> asked = submit(new ClientOperation.List(0, 0, 100, 0, 0, includesExpired));
        var page = new RowPage(requests(ReplicaRequest.ListRows.class, asked).getFirst());
        assertTrue(page.add(KEYS.get(0), new IndexRow(WALL - 1, new ObjectDigest(1, 1), 10)));
        assertTrue(page.add(KEYS.get(1), new IndexRow(IndexRow.DELETED_AT, new ObjectDigest(2, 2), 10)));
        reply(A, page.toReply());
        assertEquals(listed(expected), reply(C, page.toReply()));
    }
}
