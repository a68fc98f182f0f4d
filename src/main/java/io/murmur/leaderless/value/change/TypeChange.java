package io.murmur.leaderless.value.change;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.Collection;

/// A change by the rules of one data type. It adds an event beside the existing ones and supersedes only some of them.
///
/// A replica carries the change out ([Mutation]). Once enough replicas have stored it, the coordinator looks at their
/// combined state ([Effect]). It then decides whether a second round is needed and what to reply.
public non-sealed interface TypeChange extends Mutation {

    /// Writes the kind, then the rest, in the form that `DataTypes` of `leaderless.value.type` reads.
    void writeTo(BytesWriter out);

    /// The added event expires together with what exists already.
    @Override
    default long end() {
        return Lifetime.KEPT;
    }

    /// Whether this change created the sibling or is counted in it.
    default boolean hasMade(Sibling sibling, Effect effect) {
        return sibling.part() != null && sibling.operation().equals(effect.operation());
    }

    /// Whether a second round must repeat the change on the combined state. This is so if other replicas hold events
    /// that the change should have superseded, or if something it builds on has expired according to them.
    default boolean isIncomplete(Effect effect) {
        return false;
    }

    /// Whether the change must be reverted, because the key is of another type.
    ///
    /// @param others the known state of the key without this change
    /// @param rule which of several plain values readers see
    /// @param wallMillis the time at which expiry is judged
    default boolean isMisplaced(StoredObject others, ConflictRule rule, long wallMillis) {
        return false;
    }

    /// The reply to the client, judged by the combined state after the first round.
    ///
    /// @param rule which of several plain values readers see
    /// @param found the elements named by the change that the coordinator's replica held
    long number(Effect effect, ConflictRule rule, Collection<Value> found);

    /// The reply after the second round, when the replicas hold the result of the first.
    ///
    /// @param first the reply after the first round
    default long numberAgain(long first, Effect effect, ConflictRule rule, Collection<Value> found) {
        return isIncrement() ? number(effect, rule, found) : first;
    }

    /// The causal history that the client receives with the reply.
    ///
    /// @param object the key as the coordinator's replica stored it
    default CausalPast told(StoredObject object) {
        return object.past();
    }
}
