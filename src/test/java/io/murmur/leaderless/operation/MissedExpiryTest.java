package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.UnseenBySender;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Replica A extends an expiry time at 3,200 ms, and has missed that replica B has shortened it.
class MissedExpiryTest {
    private static final ObjectMerge MERGE = new ObjectMerge(Safeguards.ALL);
    private static final long EXTENDED = 4_600;

    @ParameterizedTest
    @CsvSource({
        "3050, false, true, 3050",
        "3050, false, false, 4600",
        "3201, false, true, 4600",
        "3050, true, true, 4600"
    })
    void extendsOnlyWhatHadNotExpired(long shortened, boolean arrivesTimelyExtension, boolean isOn, long expected) {
        StoredObject common = expire(OperationHarness.object(B, 1, "v"), dot(B, 2), 800, 3_700, null);
        StoredObject first = expire(common, dot(A, 1), 3_200, EXTENDED, null);
        StoredObject missed = expire(common, dot(B, 3), 3_000, shortened, null);
        StoredObject atB = MERGE.merge(missed, first);
        List<Dot> applied = List.of(dot(A, 1), dot(B, 2));
        var harness = new OperationHarness();
        harness.setWallMillis(3_200);
        harness.begin(new WriteMachine(
                harness.target(),
                OperationHarness.ticket(),
                new ClientOperation.Put(
                        OperationHarness.KEY,
                        new Mutation.Expire(EXTENDED),
                        null,
                        OperationHarness.operation(1),
                        AttemptCount.ONLY,
                        0),
                new Level(2, 2, ConflictRule.LAST_WRITER, true),
                new CoordinatorSettings(
                        OperationHarness.LIMITS,
                        isOn ? Safeguards.ALL : Safeguards.without(Safeguard.END_SERIES_AT_MISSED_EXPIRY))));
        harness.reply(A, new ReplicaReply.EventCreated(CORRELATION, first, applied, true, List.of(), common.context()));
        harness.reply(A, OperationHarness.stored(0));

        var sent = (Output.Send<Outcome>)
                harness.reply(B, new ReplicaReply.Stored(CORRELATION, UnseenBySender.of(atB, first, applied)))
                        .getFirst();
        StoredObject atA = arrivesTimelyExtension
                ? MERGE.merge(first, expire(missed, dot(OperationHarness.C, 1), 3_040, 4_000, null))
                : first;
        StoredObject second = expire(atA, dot(A, 2), 3_203, EXTENDED, (ReplicaRequest.CreateEvent) sent.message());

        assertEquals(expected, MERGE.merge(atB, second).expiresAt());
    }

    private static StoredObject expire(
            StoredObject current,
            Dot event,
            long wallMillis,
            long end,
            ReplicaRequest.@Nullable CreateEvent secondRound) {
        var terms = new Terms(
                new Terms.Rules(100, 100, MERGE, Safeguards.ALL),
                ConflictRule.LAST_WRITER,
                event.actor(),
                OperationHarness.operation(wallMillis),
                secondRound == null ? Attempt.FIRST : secondRound.attempt(),
                secondRound == null ? current.past() : Objects.requireNonNull(secondRound.past()),
                wallMillis);
        return new Mutation.Expire(end)
                .applyTo(current, new NewEvents(List.of(event), HybridTime.atMillis(wallMillis)), terms)
                .after();
    }
}
