package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;

/// Helpers that change the key `k` at a lane, each time with a new operation, and return the replies.
final class OneKey {

    private OneKey() {}

    static Decision<Recorded, ReplicaReply> createEvent(TestLane at, Mutation mutation, Attempt attempt) {
        return at.handle(
                new ReplicaRequest.CreateEvent(at.routing(), Key.of("k"), mutation, null, at.operation(), attempt));
    }

    static ReplicaReply.EventCreated write(TestLane at, Mutation mutation, Attempt attempt) {
        return assertInstanceOf(
                ReplicaReply.EventCreated.class,
                TestLane.replies(createEvent(at, mutation, attempt).afterDurable())
                        .getFirst());
    }

    static ReplicaReply.EventCreated write(TestLane at, Mutation mutation) {
        return write(at, mutation, Attempt.FIRST);
    }

    /// Returns the reason why the lane refuses the change.
    static Refusal refusal(TestLane at, Mutation mutation) {
        var decision = createEvent(at, mutation, Attempt.FIRST);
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
