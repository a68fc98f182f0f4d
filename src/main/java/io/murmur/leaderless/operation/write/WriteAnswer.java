package io.murmur.leaderless.operation.write;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Builds the client's reply to a write from the results of its phases. This class is mutable.
public final class WriteAnswer {

    /// The elements named by the write that the local replica already held.
    private final Set<Value> existingElements = new TreeSet<>();
    private long replyNumber;
    private boolean existed;
    private @Nullable Effect firstEffect;

    /// Records the result of an event that the local replica has created.
    public void recordCreated(ReplicaReply.EventCreated event) {
        existed |= event.existed();
        existingElements.addAll(event.found());
    }

    public List<Value> existingElements() {
        return List.copyOf(existingElements);
    }

    /// Sets whether the key had a visible value before.
    public void existed(boolean hadValue) {
        existed = hadValue;
    }

    /// Computes the number in the reply, such as the new value of a counter, from the state of W replicas.
    ///
    /// @param isFirst whether `effect` belongs to the write's first event
    public void updateReplyNumber(Effect effect, ConflictRule rule, boolean isFirst) {
        if (isFirst) {
            firstEffect = effect;
            replyNumber = effect.replyNumber(rule, existingElements);
        } else if (firstEffect == null || !firstEffect.isStillCountedIn(effect)) {
            // If the first event still counts after the second round, its number remains correct.
            replyNumber = effect.replyNumberAfterSecondRound(replyNumber, rule, existingElements);
        }
    }

    /// Returns the reply to the client.
    ///
    /// @param past the causal history that the client receives
    public Outcome outcome(CausalPast past) {
        return new Outcome.Written(past, existed, replyNumber);
    }
}
