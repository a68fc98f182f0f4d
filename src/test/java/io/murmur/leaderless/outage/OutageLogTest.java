package io.murmur.leaderless.outage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RandomHistory;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The log of a node that shares partitions 1 and 2 with one peer, and partition 3 with another.
final class OutageLogTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId PEER = new NodeId(2);
    private static final NodeId OTHER = new NodeId(3);
    private static final Key KEY = Key.of("k");

    private final OutageLog log = newLog(OutageHistory.EMPTY);

    private static OutageLog newLog(OutageHistory before) {
        return new OutageLog(Map.of(PEER, Set.of(1, 2), OTHER, Set.of(3)), before, 500);
    }

    /// Ends the outages of the start: both peers are reachable and agree on all partitions.
    private void settle() {
        for (NodeId peer : List.of(PEER, OTHER)) {
            log.recordReachable(peer, 600, 0);
            log.recordAgreement(peer, List.of(1, 2, 3), 700);
        }
    }

    private Outage newest() {
        return log.history(0).newestFirst().getFirst();
    }

    private static Sibling sibling(NodeId writer, long counter, @Nullable String value) {
        return new Sibling(
                new Dot(new ActorId(writer, 7), counter),
                counter,
                new OperationId(writer.bits(), counter),
                value == null ? null : Value.of(value));
    }

    private static StoredObject object(Sibling... siblings) {
        VersionVector context = VersionVector.EMPTY;
        for (Sibling each : siblings) {
            context = context.with(each.dot());
        }
        return StoredObject.of(
                context,
                Arrays.stream(siblings)
                        .sorted(Comparator.comparing(Sibling::dot))
                        .toList());
    }

    private static RowChange change(StoredObject before, StoredObject after) {
        return new RowChange(1, KEY, before, after);
    }

    @Test
    void outageThatOutlivedItsProcessEndsWhenTheNextProcessReachesThePeer() {
        var open = new Outage(PEER, false, 100, Outage.NOT_YET, 4, 0, 0, Outage.NOT_YET, 0, List.of());
        var healing = new Outage(PEER, false, 50, 60, 4, 0, 0, Outage.NOT_YET, 0, List.of());
        OutageLog restarted = newLog(new OutageHistory(List.of(open, healing)));
        restarted.recordReachable(OTHER, 550, 0);
        assertEquals(open, restarted.history(0).newestFirst().get(2));

        restarted.recordReachable(PEER, 600, 0);
        restarted.recordAgreement(PEER, List.of(1, 2), 700);

        assertEquals(
                List.of(
                        new Outage(PEER, false, 100, 600, 4, 0, 0, 700, 0, List.of()),
                        new Outage(PEER, false, 50, 60, 4, 0, 0, 700, 0, List.of())),
                restarted.history(0).newestFirst().subList(2, 4));
    }

    @Test
    void aStartBeginsAnOutageWithAllPeers() {
        assertEquals(Set.of(PEER, OTHER), log.unhealedPeers());
        log.recordReachable(PEER, 900, 4);
        log.recordFetched(PEER, 10, 1_000);
        assertFalse(log.recordAgreement(PEER, List.of(1), 1_000));
        assertTrue(log.recordAgreement(PEER, List.of(2), 1_100));
        assertEquals(Set.of(OTHER), log.unhealedPeers());
        Outage ended = log.history(9).newestFirst().getLast();
        assertEquals(new Outage(PEER, true, 500, 900, 4, 10, 1_000, 1_100, 0, List.of()), ended);
    }

    @Test
    void countsWritesDuringAnOutage() {
        settle();
        log.recordUnreachable(PEER, 1_000, 20);
        assertEquals(15, log.history(35).newestFirst().getFirst().writes());
        log.recordUnreachable(PEER, 1_500, 30);
        log.recordReachable(PEER, 2_000, 50);
        log.recordReachable(PEER, 2_500, 60);
        Outage seen = newest();
        assertEquals(List.of(1_000L, 2_000L, 30L), List.of(seen.fromMillis(), seen.untilMillis(), seen.writes()));
        assertFalse(seen.isHealed());
    }

    /// Agreement during the outage does not show that the replicas agree after it.
    @Test
    void healsWhenAllPartitionsAgreeAfterThePeerIsBack() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        log.recordAgreement(PEER, List.of(1, 2), 1_100);
        log.recordReachable(PEER, 2_000, 0);
        log.recordAgreement(PEER, List.of(2), 2_100);
        assertFalse(newest().isHealed());
        log.recordAgreement(PEER, List.of(1), 2_200);
        assertEquals(2_200, newest().agreedMillis());
        assertEquals(Set.of(), log.unhealedPeers());
    }

    @Test
    void healsAtOnceWithoutSharedPartitions() {
        OutageLog withoutShared = new OutageLog(Map.of(PEER, Set.of()), OutageHistory.EMPTY, 0);
        withoutShared.recordReachable(PEER, 50, 0);
        assertEquals(50, withoutShared.history(0).newestFirst().getFirst().agreedMillis());
    }

    @Test
    void losingAPeerBeforeHealingExtendsTheOutage() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        log.recordReachable(PEER, 2_000, 3);
        log.recordAgreement(PEER, List.of(1), 2_100);
        log.recordUnreachable(PEER, 3_000, 4);
        log.recordReachable(PEER, 4_000, 5);
        log.recordAgreement(PEER, List.of(2), 4_100);
        Outage outage = newest();
        assertEquals(List.of(1_000L, 4_000L, 5L), List.of(outage.fromMillis(), outage.untilMillis(), outage.writes()));
        assertFalse(outage.isHealed());
        log.recordAgreement(PEER, List.of(1), 4_200);
        assertEquals(4_200, newest().agreedMillis());
        assertEquals(3, log.history(5).newestFirst().size());
    }

    @Test
    void anOutageAfterAStartIsASeparateOne() {
        log.recordReachable(PEER, 600, 0);
        log.recordUnreachable(PEER, 1_000, 2);
        assertEquals(1_000, newest().fromMillis());
        Outage start = log.history(2).newestFirst().getLast();
        assertEquals(List.of(500L, 600L), List.of(start.fromMillis(), start.untilMillis()));
        assertFalse(start.isHealed());
    }

    @Test
    void countsAKeyWrittenOnBothSidesOnce() {
        settle();
        Sibling own = sibling(SELF, 1, "a");
        Sibling others = sibling(PEER, 1, "b");
        log.recordUnreachable(PEER, 1_000, 0);
        log.checkForConflicts(change(object(own), object(own, others)));
        log.checkForConflicts(change(object(own), object(own, others)));
        assertEquals(List.of(new ConflictingKey(1, KEY)), newest().conflicts());
        assertEquals(1, newest().conflictCount());
    }

    @Test
    void onlyADeleteBesideAValueIsAConflict() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        Sibling own = sibling(SELF, 1, null);
        log.checkForConflicts(change(object(own), object(own, sibling(PEER, 1, null))));
        assertEquals(0, newest().conflictCount());
        log.checkForConflicts(change(object(own), object(own, sibling(PEER, 2, "b"))));
        assertEquals(1, newest().conflictCount());
    }

    @Test
    void supersededAndLocalWritesAreNoConflicts() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        Sibling own = sibling(SELF, 1, "a");
        log.checkForConflicts(change(object(own), object(sibling(PEER, 1, "b"))));
        log.checkForConflicts(change(StoredObject.ABSENT, object(sibling(PEER, 1, "b"))));
        log.checkForConflicts(change(object(own), object(own, sibling(OTHER, 1, "c"))));
        log.checkForConflicts(change(object(own), object(own, sibling(SELF, 2, "d"))));
        assertEquals(0, newest().conflictCount());
    }

    @Test
    void listsALimitedNumberOfKeysButCountsAll() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        Sibling own = sibling(SELF, 1, "a");
        StoredObject both = object(own, sibling(PEER, 1, "b"));
        for (int i = 0; i < OutageLog.CONFLICTS_MAX + 5; i++) {
            log.checkForConflicts(new RowChange(1, Key.of("k" + i), object(own), both));
        }
        assertEquals(OutageLog.CONFLICTS_MAX, newest().conflicts().size());
        assertEquals(OutageLog.CONFLICTS_MAX + 5, newest().conflictCount());
    }

    @Test
    void keepsALimitedNumberOfEndedOutages() {
        settle();
        for (int i = 0; i < OutageLog.HISTORY_SIZE_MAX + 5; i++) {
            log.recordUnreachable(PEER, 1_000 + i, 0);
            log.recordReachable(PEER, 1_000 + i, 0);
            log.recordAgreement(PEER, List.of(1, 2), 1_000 + i);
        }
        assertEquals(OutageLog.HISTORY_SIZE_MAX, log.history(0).newestFirst().size());
        assertEquals(1_000 + OutageLog.HISTORY_SIZE_MAX + 4, newest().fromMillis());
    }

    @Test
    void restoresTheHistoryAfterARestart() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        Sibling own = sibling(SELF, 1, "a");
        log.checkForConflicts(change(object(own), object(own, sibling(PEER, 1, "b"))));
        OutageHistory kept = log.history(12);
        assertEquals(kept, OutageHistory.decode(kept.encode()));
        List<Outage> next = newLog(kept).history(0).newestFirst();
        assertEquals(kept.newestFirst(), next.subList(2, next.size()));
    }

    @Test
    void refusesMalformedBytes() {
        assertThrows(MalformedBytes.class, () -> OutageHistory.decode(new byte[] {9}));
        byte[] truncated = Arrays.copyOf(log.history(0).encode(), 20);
        assertThrows(MalformedBytes.class, () -> OutageHistory.decode(truncated));
    }

    @Test
    void reportsTheOutcomeOfAConflict() {
        Sibling first = sibling(SELF, 1, "a");
        Sibling second = sibling(PEER, 1, "b");
        assertEquals(
                ConflictOutcome.SEVERAL_VALUES_STAND, ConflictOutcome.of(object(first, second), ConflictRule.SIBLINGS));
        assertEquals(
                ConflictOutcome.NEWEST_IS_SHOWN, ConflictOutcome.of(object(first, second), ConflictRule.LAST_WRITER));
        assertEquals(
                ConflictOutcome.VALUE_STANDS_BESIDE_A_DELETE,
                ConflictOutcome.of(object(first, sibling(PEER, 1, null)), ConflictRule.SIBLINGS));
        assertEquals(ConflictOutcome.SUPERSEDED, ConflictOutcome.of(object(first), ConflictRule.SIBLINGS));
        assertEquals(
                ConflictOutcome.DELETED, ConflictOutcome.of(object(sibling(PEER, 1, null)), ConflictRule.SIBLINGS));
        assertEquals(ConflictOutcome.PURGED, ConflictOutcome.of(StoredObject.ABSENT, ConflictRule.SIBLINGS));
    }

    /// Otherwise `murmur outages` would report forever that some nodes have not reconnected.
    @Test
    void forgetsANodeThatIsNoMemberAnyMore() {
        settle();
        log.recordUnreachable(OTHER, 1_000, 0);
        OutageHistory before = log.history(0);
        Map<NodeId, Set<Integer>> left = Map.of(PEER, Set.of(1, 2, 3));
        log.updateMembers(left, Set.of(), 2_000);
        for (OutageLog one : List.of(log, new OutageLog(left, before, 3_000))) {
            assertEquals(
                    List.of(PEER),
                    one.history(0).newestFirst().stream()
                            .map(Outage::peer)
                            .distinct()
                            .toList());
        }
    }

    @Test
    void findsTheSameConflictsAsAComparisonOfAllPairs() {
        for (int seed = 0; seed < 500; seed++) {
            RandomHistory history = new RandomHistory(seed, 20);
            StoredObject before = history.anyReached().object();
            StoredObject after = new ObjectMerge(Safeguards.ALL)
                    .merge(before, history.anyReached().object());
            KeptEvents kept = new KeptEvents(change(before, after));
            for (Sibling added : after.siblings()) {
                assertEquals(
                        after.siblings().stream().anyMatch(old -> before.holds(old.dot()) && conflict(old, added)),
                        kept.conflictWith(added),
                        "seed " + seed);
            }
        }
    }

    private static boolean conflict(Sibling one, Sibling other) {
        return (one.isDelete() && other.isValue())
                || (one.isValue() && other.isDelete())
                || (one.value() != null && other.value() != null && Objects.equals(one.element(), other.element()));
    }

    @Test
    void theLifetimeOfAFieldConflictsWithNoWrite() {
        settle();
        log.recordUnreachable(PEER, 1_000, 0);
        var lifetime = new FieldLifetime(Value.of("f"), 9_000, 1_000, VersionVector.EMPTY);
        Sibling field = sibling(SELF, 1, "v").with(Value.of("v"), null, new Element(KeyType.HASH, Value.of("f")));
        Sibling ownLifetime = sibling(SELF, 2, null).with(null, null, lifetime);
        Sibling otherLifetime = sibling(PEER, 1, null).with(null, null, lifetime);
        Sibling otherField = sibling(PEER, 2, "w").with(Value.of("w"), null, new Element(KeyType.HASH, Value.of("f")));
        for (Sibling own : List.of(field, ownLifetime, sibling(SELF, 3, null))) {
            log.checkForConflicts(change(object(own), object(own, otherLifetime)));
        }
        log.checkForConflicts(change(object(ownLifetime), object(ownLifetime, otherField)));
        assertEquals(0, newest().conflictCount());
        log.checkForConflicts(change(object(field, ownLifetime), object(field, ownLifetime, otherField)));
        assertEquals(1, newest().conflictCount());
    }

    @Test
    void storesAPlannedStopApartFromAFailureThatFollowsIt() {
        settle();
        log.recordPlannedStop(PEER, 2_000, 0);
        log.recordReachable(PEER, 3_000, 0);
        log.recordUnreachable(PEER, 4_000, 0);
        log.recordPlannedStop(PEER, 5_000, 0);

        List<Outage> stored = OutageHistory.decode(log.history(0).encode()).newestFirst();
        assertEquals(
                List.of(false, true),
                stored.stream()
                        .filter(outage -> !outage.sinceStart())
                        .map(Outage::isPlanned)
                        .toList());
    }
}
