package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.answered;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.failed;
import static io.murmur.leaderless.operation.OperationHarness.merge;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static io.murmur.leaderless.operation.OperationHarness.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Distances;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests one read by inputs and outputs. N = 3 and W = R = 2, unless a test says otherwise.
class ReadMachineTest {

    private static final int ASKING = 0;
    private static final int REPAIRING = 1;
    private static final int WHOLE = Integer.MAX_VALUE;
    private static final StoredObject OLD = object(A, 1, "old");
    private static final StoredObject NEW = newer();

    private final OperationHarness stand = new OperationHarness();

    private static StoredObject newer() {
        return StoredObject.of(OLD.context().with(dot(B, 5)), List.of(OperationHarness.sibling(dot(B, 5), "new")));
    }

    private List<Output<Outcome>> begin(int readQuorum, int writeQuorum) {
        var request =
                OperationHarness.read(new Level(readQuorum, writeQuorum), ReadRepair.BLOCKING, VersionVector.EMPTY);
        return stand.begin(
                new ReadMachine(stand.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
    }

    private static ReplicaRequest read(int fullBytesMax) {
        return new ReplicaRequest.Read(routing(ASKING), KEY, fullBytesMax);
    }

    private static ReplicaReply held(StoredObject object) {
        return new ReplicaReply.Held(CORRELATION, object);
    }

    private static ReplicaReply digest(StoredObject object) {
        return new ReplicaReply.HeldDigest(CORRELATION, ObjectDigest.of(object));
    }

    private static Output<Outcome> shown(StoredObject object) {
        return answered(new Outcome.Read(object));
    }

    @Test
    void asksRReplicasTheFirstForTheWholeObject() {
        assertEquals(List.of(asked(A, read(WHOLE), 1000), asked(B, read(100), 1000)), begin(2, 2));
    }

    @Test
    void doesNotHedgeIfItsOwnReplicaIsEnough() {
        assertEquals(List.of(asked(A, read(WHOLE), 1000)), begin(1, 1));
        assertEquals(List.of(), stand.afterMillis(900));
        assertEquals(List.of(shown(NEW)), stand.reply(A, held(NEW)));
    }

    @Test
    void answersWhenRReplicasAgree() {
        begin(2, 2);
        assertEquals(List.of(), stand.reply(A, held(NEW)));
        assertEquals(List.of(shown(NEW)), stand.reply(B, held(NEW)));
        assertTrue(stand.isDone());
        assertEquals(List.of(), stand.reply(C, held(OLD)));
    }

    /// One holder would be enough for W, but a later reader may ask the other two (seed 747 of the simulation).
    @Test
    void replicatesResultForNextReaderEvenIfWIsOne() {
        begin(2, 1);
        stand.reply(A, held(NEW));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW))), stand.reply(B, held(OLD)));
        assertEquals(List.of(shown(NEW)), stand.reply(B, stored(REPAIRING)));
    }

    @Test
    void returnsAbsentIfNoReplicaHasKey() {
        begin(2, 2);
        stand.reply(A, held(StoredObject.ABSENT));
        assertEquals(List.of(shown(StoredObject.ABSENT)), stand.reply(B, held(StoredObject.ABSENT)));
    }

    @Test
    void countsEachReplicaOnceAndIgnoresOtherNodes() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        assertEquals(List.of(), stand.reply(A, held(NEW)));
        assertEquals(List.of(), stand.reply(new NodeId(0xD), held(NEW)));
        assertFalse(stand.isDone());
    }

    @Test
    void repairsWhereReplicasDifferBeforeItAnswers() {
        begin(2, 2);
        stand.reply(A, held(OLD));
        assertEquals(List.of(sent(A, merge(REPAIRING, NEW))), stand.reply(B, held(NEW)));
        assertFalse(stand.isDone());
        assertEquals(List.of(shown(NEW)), stand.reply(A, stored(REPAIRING)));
    }

    @Test
    void repairsWithTheMergeOfBoth() {
        begin(2, 2);
        StoredObject other = object(B, 7, "other");
        StoredObject both = new ObjectMerge(Safeguards.ALL).merge(OLD, other);
        stand.reply(A, held(OLD));
        ReplicaRequest repair = merge(REPAIRING, both);
        assertEquals(List.of(sent(A, repair), sent(B, repair)), stand.reply(B, held(other)));
        assertEquals(List.of(), stand.reply(B, stored(REPAIRING)));
        assertEquals(List.of(shown(both)), stand.reply(A, stored(REPAIRING)));
    }

    /// A full disk on one replica must not block reads of the writes that it missed.
    @Test
    void offersTheRepairToTheThirdReplicaWhenOneRefusesIt() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        stand.reply(B, held(OLD));
        var refused = new ReplicaReply.Refused(routing(REPAIRING).correlation(), Refusal.DISK_FULL);
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW)), sent(C, merge(REPAIRING, NEW))), stand.reply(B, refused));
        assertEquals(List.of(shown(NEW)), stand.reply(C, stored(REPAIRING)));
    }

    private static ReplicaReply heldAnew(StoredObject object) {
        return new ReplicaReply.Held(routing(2).correlation(), object);
    }

    /// That replica may have purged the delete of the value that A returned earlier.
    @Test
    void rereadsWhenEmptyReplicaRejectsRepair() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW))), stand.reply(B, held(StoredObject.ABSENT)));
        var refused = new ReplicaReply.Refused(routing(REPAIRING).correlation(), Refusal.SEEN_BEFORE);
        assertEquals(List.of(A, B), receivers(stand.reply(B, refused)));
        assertEquals(List.of(), stand.reply(A, held(NEW)), "a late answer to the first asking");
        stand.reply(A, heldAnew(StoredObject.ABSENT));
        assertEquals(List.of(shown(StoredObject.ABSENT)), stand.reply(B, heldAnew(StoredObject.ABSENT)));
    }

    /// A holds data that B and C have purged. They reject the repair until anti-entropy has found the difference,
    /// which can take longer than all rounds of a read.
    @Test
    void resendsRejectedRepairWhenNoRereadIsLeft() {
        int lastRepair = 15;
        begin(2, 2);
        for (int repair = REPAIRING; repair <= lastRepair; repair += 2) {
            long asking = routing(repair - 1).correlation();
            stand.reply(A, new ReplicaReply.Held(asking, NEW));
            stand.reply(B, new ReplicaReply.Held(asking, OLD));
            var refused = new ReplicaReply.Refused(routing(repair).correlation(), Refusal.SEEN_BEFORE);
            stand.reply(B, refused);
            assertEquals(repair < lastRepair ? List.of(A, B) : List.of(), receivers(stand.reply(C, refused)));
        }
        assertFalse(stand.isDone());
        assertEquals(List.of(B, C), receivers(stand.afterMillis(200)));
        assertEquals(List.of(shown(NEW)), stand.reply(B, stored(lastRepair)));
    }

    /// B has lost the value that A still holds, or B's disk is full. A was asked again after B had replied, so this
    /// is not a purge.
    @Test
    void returnsRereadValueAlthoughReplicaRejectsRepair() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        stand.reply(B, held(StoredObject.ABSENT));
        stand.reply(B, new ReplicaReply.Refused(routing(REPAIRING).correlation(), Refusal.DISK_FULL));
        stand.reply(A, heldAnew(NEW));
        assertEquals(List.of(B), receivers(stand.reply(B, heldAnew(StoredObject.ABSENT))));
        var again = new ReplicaReply.Refused(routing(3).correlation(), Refusal.DISK_FULL);
        assertEquals(List.of(B, C), receivers(stand.reply(B, again)));
        assertEquals(List.of(shown(NEW)), stand.reply(C, stored(3)));
    }

    @Test
    void rereadsWhenEmptyReplicaHasNewerState() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        stand.reply(B, held(StoredObject.ABSENT));
        StoredObject later = object(A, 9, "later");
        var beyond =
                new ReplicaReply.Stored(routing(REPAIRING).correlation(), StoredObject.of(later.context(), List.of()));
        assertEquals(List.of(A, B), receivers(stand.reply(B, beyond)));
    }

    @Test
    void rereadsWhenEmptyReplicaIsSilent() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        stand.reply(B, held(StoredObject.ABSENT));
        assertEquals(List.of(A, B), receivers(stand.afterMillis(60)));
        stand.reply(B, heldAnew(StoredObject.ABSENT));
        stand.reply(A, heldAnew(NEW));
        assertEquals(List.of(B, C), receivers(stand.afterMillis(200)));
        assertEquals(List.of(shown(NEW)), stand.reply(C, stored(3)));
    }

    /// One of the two replicas in the first round knew of the delete, and is not asked in the second round.
    @Test
    void rereadsAgainIfFirstRoundHadNewerState() {
        begin(2, 2);
        StoredObject deleted = StoredObject.of(
                NEW.context().with(dot(C, 3)),
                List.of(new Sibling(dot(C, 3), 5_000, OperationHarness.operation(77), null)));
        StoredObject beside = object(B, 9, "beside");
        stand.reply(A, held(deleted));
        stand.reply(B, held(beside));
        stand.reply(A, new ReplicaReply.Refused(routing(REPAIRING).correlation(), Refusal.SEEN_BEFORE));
        stand.afterMillis(60);
        stand.reply(B, heldAnew(NEW));
        assertEquals(List.of(A, B), receivers(stand.reply(C, heldAnew(NEW))));
    }

    @Test
    void withoutSafeguardReturnsPurgedValue() {
        var careless = new CoordinatorSettings(OperationHarness.LIMITS, Safeguards.without(Safeguard.READ_AGAIN));
        var request = OperationHarness.read(new Level(2, 2), ReadRepair.BLOCKING, VersionVector.EMPTY);
        stand.begin(new ReadMachine(stand.target(), OperationHarness.ticket(), request, careless));
        stand.reply(A, held(NEW));
        stand.reply(B, held(StoredObject.ABSENT));
        stand.reply(B, new ReplicaReply.Refused(routing(REPAIRING).correlation(), Refusal.SEEN_BEFORE));
        assertEquals(List.of(shown(NEW)), stand.reply(C, stored(REPAIRING)));
    }

    /// With R < W, the replicas that replied are too few to store the merged object on W replicas.
    @Test
    void repairsTheOthersTooWhereTheyAreNeededForW() {
        begin(1, 2);
        assertEquals(List.of(shown(OLD)), stand.reply(A, held(OLD)));
        OperationHarness wide = new OperationHarness();
        var request = OperationHarness.read(new Level(2, 3), ReadRepair.BLOCKING, VersionVector.EMPTY);
        wide.begin(new ReadMachine(wide.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
        wide.reply(A, held(OLD));
        assertEquals(List.of(A, C), receivers(wide.reply(B, held(NEW))));
        assertEquals(List.of(), wide.reply(C, stored(REPAIRING)));
        assertEquals(List.of(shown(NEW)), wide.reply(A, stored(REPAIRING)));
    }

    @Test
    void offersTheRepairAgainAndToTheOthersToo() {
        begin(2, 2);
        stand.reply(A, held(OLD));
        stand.reply(B, held(NEW));
        assertEquals(List.of(A, C), receivers(stand.afterMillis(60)));
        assertEquals(List.of(), stand.afterMillis(199));
        assertEquals(List.of(A, C), receivers(stand.afterMillis(1)));
        assertEquals(List.of(shown(NEW)), stand.reply(A, stored(REPAIRING)));
    }

    @Test
    void acknowledgementsOfAnotherPhaseDoNotCount() {
        begin(2, 2);
        assertEquals(List.of(), stand.reply(A, stored(ASKING)));
        stand.reply(A, held(OLD));
        stand.reply(B, held(NEW));
        assertEquals(List.of(), stand.reply(A, stored(ASKING)));
        assertEquals(List.of(), stand.reply(C, held(OLD)));
        assertFalse(stand.isDone());
    }

    @Test
    void matchingDigestCountsAsObject() {
        begin(2, 2);
        stand.reply(B, digest(NEW));
        assertEquals(List.of(shown(NEW)), stand.reply(A, held(NEW)));
    }

    @Test
    void asksForTheObjectWhereADigestDiffersThenRepairs() {
        begin(2, 2);
        stand.reply(A, held(OLD));
        assertEquals(List.of(asked(B, read(WHOLE), 1000)), stand.reply(B, digest(NEW)));
        assertEquals(List.of(sent(A, merge(REPAIRING, NEW))), stand.reply(B, held(NEW)));
        assertEquals(List.of(shown(NEW)), stand.reply(A, stored(REPAIRING)));
    }

    @Test
    void asksForAnObjectWhereThereAreOnlyDigests() {
        begin(2, 2);
        stand.reply(B, digest(NEW));
        assertEquals(List.of(asked(B, read(WHOLE), 1000), asked(C, read(WHOLE), 1000)), stand.reply(C, digest(NEW)));
        assertEquals(List.of(shown(NEW)), stand.reply(C, held(NEW)));
    }

    @Test
    void aDigestHolderCountsAsHolderOfTheRepair() {
        OperationHarness wide = new OperationHarness();
        var request = OperationHarness.read(new Level(3, 2), ReadRepair.BLOCKING, VersionVector.EMPTY);
        wide.begin(new ReadMachine(wide.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
        wide.reply(A, held(NEW));
        wide.reply(B, digest(NEW));
        assertEquals(List.of(C), receivers(wide.reply(C, digest(OLD))));
        // A holds the merged object, B's digest matches it, and W is 2. The repair is sent to C, but not awaited.
        assertEquals(List.of(sent(C, merge(REPAIRING, NEW)), shown(NEW)), wide.reply(C, held(OLD)));
    }

    @Test
    void aDigestThatComesAfterItsObjectDoesNotCountAgain() {
        begin(3, 2);
        stand.reply(B, held(NEW));
        stand.reply(B, digest(NEW));
        assertEquals(List.of(), stand.reply(A, held(NEW)));
        assertEquals(List.of(shown(NEW)), stand.reply(C, held(NEW)));
    }

    @Test
    void anObjectThatChangedSinceItsDigestIsCompared() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        stand.reply(B, digest(OLD));
        assertEquals(List.of(shown(NEW)), stand.reply(B, held(NEW)));
    }

    @Test
    void asksTheOthersTooWhenOneIsSlow() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        assertEquals(List.of(), stand.afterMillis(59));
        assertEquals(List.of(asked(B, read(100), 940), asked(C, read(100), 940)), stand.afterMillis(1));
        assertEquals(List.of(shown(NEW)), stand.reply(C, held(NEW)));
    }

    @Test
    void asksTheNextReplicaInPlaceOfOneThatRefuses() {
        begin(2, 2);
        assertEquals(
                List.of(asked(C, read(100), 1000)),
                stand.reply(B, new ReplicaReply.Refused(CORRELATION, Refusal.BOOTSTRAPPING)));
        assertEquals(List.of(), stand.reply(C, new ReplicaReply.StaleEpoch(CORRELATION, 5, 9)));
        stand.reply(A, held(NEW));
        assertEquals(List.of(B, C), receivers(stand.afterMillis(60)));
    }

    @Test
    void isRetryableAfterDeadline() {
        begin(2, 2);
        stand.reply(A, held(NEW));
        stand.afterMillis(999);
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), stand.afterMillis(1));
        assertTrue(stand.isDone());
        assertEquals(List.of(), stand.reply(B, held(NEW)));
    }

    @Test
    void aRepairThatCannotBeMadeDurableIsNotAnswered() {
        begin(2, 2);
        stand.reply(A, held(OLD));
        stand.reply(B, held(NEW));
        stand.reply(A, new ReplicaReply.Refused(CORRELATION | REPAIRING, Refusal.DISK_FULL));
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), stand.afterMillis(1000));
    }

    @Test
    void wAboveNMeansAllReplicas() {
        OperationHarness wide = new OperationHarness();
        var request = OperationHarness.read(new Level(2, 5), ReadRepair.BLOCKING, VersionVector.EMPTY);
        wide.begin(new ReadMachine(wide.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
        wide.reply(A, held(OLD));
        wide.reply(B, held(NEW));
        wide.reply(A, stored(REPAIRING));
        assertEquals(List.of(shown(NEW)), wide.reply(C, stored(REPAIRING)));
    }

    @Test
    void aDeletedKeyIsReadWithItsContext() {
        begin(2, 2);
        StoredObject deleted = StoredObject.of(VersionVector.of(dot(C, 3)), List.of());
        stand.reply(A, held(deleted));
        assertEquals(List.of(shown(deleted)), stand.reply(B, held(deleted)));
    }

    /// The write that the session has seen was not acknowledged, and exists only on the leaving node.
    @Test
    void sessionWaitsWhileAFormerReplicaHandsOverItsRows() {
        assertEquals(List.of(), outcomeWhileAllAreBehind(Safeguards.ALL));
        assertEquals(
                List.of(shown(OLD)), outcomeWhileAllAreBehind(Safeguards.without(Safeguard.WAIT_FOR_LEAVING_REPLICA)));
    }

    @Test
    void sessionReadFailsWithTryAgainAfterTimeout() {
        outcomeWhileAllAreBehind(Safeguards.ALL);
        assertEquals(List.of(answered(new Outcome.Failed(Failure.TRY_AGAIN))), stand.afterMillis(1_000));
    }

    private List<Output<Outcome>> outcomeWhileAllAreBehind(Safeguards safeguards) {
        Target leaving = new Target(A, 5, 7, stand.target().voters(), List.of(), true, CORRELATION, Distances.NEAR);
        var request = OperationHarness.read(new Level(1, 2), ReadRepair.BLOCKING, NEW.context());
        var settings = new CoordinatorSettings(OperationHarness.LIMITS, safeguards);
        stand.begin(new ReadMachine(leaving, OperationHarness.ticket(), request, settings));
        stand.reply(A, new ReplicaReply.HeldBehind(CORRELATION, OLD));
        stand.reply(B, new ReplicaReply.HeldBehind(CORRELATION, OLD));
        return stand.reply(C, new ReplicaReply.HeldBehind(CORRELATION, OLD));
    }
}
