package io.murmur.leaderless.operation.write;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.machine.Value;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the reply to the client of a write. Mutable.
public final class WriteAnswer {

    private final Set<Value> found = new TreeSet<>();
    private long number;
    private boolean existed;
    private @Nullable Effect first;

    /// The local replica has created an event.
    public void created(ReplicaReply.EventCreated event) {
        existed |= event.existed();
        found.addAll(event.found());
    }

    /// Sets whether the key had a visible value before.
    public void existed(boolean did) {
        existed = did;
    }

    /// Computes the number in the reply from what W replicas know.
    ///
    /// @param isFirst whether `effect` is that of the write's first event
    public void count(Effect effect, ConflictRule rule, boolean isFirst) {
        if (isFirst) {
            first = effect;
            number = effect.number(rule, found);
        } else if (first == null || !first.isStillCountedIn(effect)) {
            number = effect.numberAgain(number, rule, found);
        }
    }

    /// The reply to the client.
    ///
    /// @param past what the client knows now
    public Outcome outcome(CausalPast past) {
        return new Outcome.Written(past, existed, number);
    }
}
