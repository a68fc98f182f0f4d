package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.failed;
import static io.murmur.leaderless.operation.OperationHarness.merge;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static io.murmur.leaderless.operation.OperationHarness.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a write that the coordinator's own replica rejects because of its local state of the key. N = 3, W = R = 2.
class DoubtedRefusalTest {

    private static final int FIRST = 0;
    private static final int OPINION = 4;
    private static final int TAKE_IN = 5;
    private static final OperationId OPERATION = OperationHarness.operation(1);
    private static final Mutation EXPIRE = new Mutation.Expire(1_000_000);
    private static final StoredObject WRITTEN = StoredObject.of(
            VersionVector.of(dot(B, 4)),
            List.of(new Sibling(dot(B, 4), 4, OperationHarness.operation(9), Value.of("v"))));

    private final OperationHarness stand = new OperationHarness();

    private List<Output<Outcome>> refuse(Refusal reason, Level level, Safeguards safeguards) {
        var put = new ClientOperation.Put(KEY, EXPIRE, null, OPERATION, AttemptCount.ONLY, 0);
        stand.begin(new WriteMachine(
                stand.target(),
                OperationHarness.ticket(),
                put,
                level,
                new CoordinatorSettings(OperationHarness.LIMITS, safeguards)));
        return stand.reply(A, refused(FIRST, reason));
    }

    private List<Output<Outcome>> doubt() {
        return refuse(Refusal.NO_SUCH_KEY, new Level(2, 2), Safeguards.ALL);
    }

    private static ReplicaReply refused(int phase, Refusal reason) {
        return new ReplicaReply.Refused(CORRELATION | phase, reason);
    }

    private List<Output<Outcome>> holds(NodeId replica, StoredObject object) {
        return stand.reply(replica, new ReplicaReply.Held(CORRELATION | OPINION, object));
    }

    @Test
    void asksAllReplicas() {
        var read = new ReplicaRequest.Read(routing(OPINION), KEY, Integer.MAX_VALUE);
        assertEquals(List.of(asked(A, read, 1000), asked(B, read, 1000), asked(C, read, 1000)), doubt());
    }

    @Test
    void refusesWhenReplicasShowTheSame() {
        for (Refusal reason : List.of(Refusal.NO_SUCH_KEY, Refusal.WRONG_TYPE, Refusal.NOT_A_NUMBER)) {
            assertEquals(List.of(A, B, C), receivers(refuse(reason, new Level(2, 2), Safeguards.ALL)));
            assertEquals(List.of(), holds(A, StoredObject.ABSENT));
            assertEquals(List.of(failed(Failure.fromCreateRefusal(reason))), holds(C, StoredObject.ABSENT));
            assertTrue(stand.isDone());
        }
    }

    @Test
    void mergesStateOfOtherReplicasThenWrites() {
        doubt();
        assertEquals(List.of(), holds(B, WRITTEN), "the own replica has not said what it holds");
        assertEquals(List.of(sent(A, merge(TAKE_IN, WRITTEN))), holds(A, StoredObject.ABSENT));
        var create = new ReplicaRequest.CreateEvent(routing(FIRST), KEY, EXPIRE, null, OPERATION, Attempt.FIRST);
        assertEquals(List.of(asked(A, create, 1000)), stand.reply(A, stored(TAKE_IN)));
        assertEquals(List.of(failed(Failure.NO_SUCH_KEY)), stand.reply(A, refused(FIRST, Refusal.NO_SUCH_KEY)));
    }

    @Test
    void retriesSilentReplicasUntilDeadline() {
        doubt();
        holds(A, StoredObject.ABSENT);
        assertEquals(List.of(B, C), receivers(stand.afterMillis(200)));
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), stand.afterMillis(800), "surely not executed");
    }

    @Test
    void refusesIfRemoteValueWasPurgedLocally() {
        doubt();
        holds(B, WRITTEN);
        holds(A, StoredObject.ABSENT);
        assertEquals(List.of(failed(Failure.NO_SUCH_KEY)), stand.reply(A, refused(TAKE_IN, Refusal.SEEN_BEFORE)));
    }

    /// A namespace with W = 1 stays available when only one replica is left.
    @Test
    void doesNotNeedMoreReplicasThanTheWrite() {
        refuse(Refusal.NO_SUCH_KEY, new Level(3, 1), Safeguards.ALL);
        assertEquals(List.of(failed(Failure.NO_SUCH_KEY)), holds(A, StoredObject.ABSENT));
    }

    /// Without the safeguard, the client is told that the key does not exist although it does.
    @Test
    void withoutSafeguardTrustsLocalReplica() {
        var refused = refuse(Refusal.NO_SUCH_KEY, new Level(2, 2), Safeguards.without(Safeguard.CONFIRM_REJECTION));
        assertEquals(List.of(failed(Failure.NO_SUCH_KEY)), refused);
    }
}
