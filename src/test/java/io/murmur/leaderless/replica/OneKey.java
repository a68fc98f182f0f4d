package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Helpers that change the key `k` at a lane, each time with a new operation, and return the replies.
final class OneKey {

    private OneKey() {}

    static Decision<Recorded, ReplicaReply> createEvent(TestLane at, Mutation mutation) {
        return at.handle(new ReplicaRequest.CreateEvent(
                at.routing(), Key.of("k"), mutation, null, at.operation(), Attempt.FIRST));
    }

    static ReplicaReply.EventCreated write(TestLane at, Mutation mutation) {
        return assertInstanceOf(
                ReplicaReply.EventCreated.class,
                TestLane.replies(createEvent(at, mutation).afterDurable()).getFirst());
    }

    /// Executes a write that takes the general route from the start.
    static ExecutedKey execute(TestLane at, Mutation mutation) {
        return execute(at, mutation, at.operation(), null).keys().getFirst();
    }

    /// Completes a `SET` or `DEL` on the general route, after another replica has reported what it knows.
    static ExecutedKey complete(
            TestLane at, Mutation mutation, ReplicaReply.EventCreated created, StoredObject reported) {
        if (!reported.siblings().isEmpty()) {
            at.handle(at.merge("k", reported));
        }
        Sibling event =
                Objects.requireNonNull(created.object().find(created.applied().getFirst()));
        return execute(
                        at,
                        mutation,
                        event.operation(),
                        new FirstRound(
                                created.applied(), created.before(), created.object(), reported, created.wallMillis()))
                .keys()
                .getFirst();
    }

    private static ReplicaReply.Executed execute(
            TestLane at, Mutation mutation, OperationId operation, @Nullable FirstRound first) {
        var decision = at.handle(
                new ReplicaRequest.ExecuteWrite(at.routing(), Key.of("k"), mutation, null, operation, first, false));
        return assertInstanceOf(
                ReplicaReply.Executed.class,
                TestLane.replies(decision.afterDurable()).getFirst());
    }

    /// Asserts that the lane creates no event, and sends the write to the general route.
    static void assertNeedsQuorum(TestLane at, Mutation mutation) {
        var decision = createEvent(at, mutation);
        assertEquals(List.of(), decision.events());
        assertInstanceOf(
                ReplicaReply.NeedsQuorum.class,
                TestLane.replies(decision.sendNow()).getFirst());
    }

    /// Returns the reason why the lane refuses the change.
    static Refusal refusal(TestLane at, Mutation mutation) {
        var decision = createEvent(at, mutation);
        assertEquals(0, decision.events().size());
        return assertInstanceOf(
                        ReplicaReply.Refused.class,
                        TestLane.replies(decision.sendNow()).getFirst())
                .reason();
    }

    /// Merges an event into the lane, and returns what the lane reports about siblings that the sender lacked.
    static StoredObject beyond(TestLane at, ReplicaReply.EventCreated created) {
        var decision =
                at.handle(at.merge("k", created.object(), created.applied().toArray(Dot[]::new)));
        return assertInstanceOf(
                        ReplicaReply.Stored.class,
                        TestLane.replies(decision.afterDurable()).getFirst())
                .beyond();
    }
}
