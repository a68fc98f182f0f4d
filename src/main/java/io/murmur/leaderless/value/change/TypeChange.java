package io.murmur.leaderless.value.change;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.Collection;

/// A change that follows the rules of one data type, such as `INCR` or `SADD`. It adds events beside the existing
/// siblings, and supersedes only some of them.
///
/// A replica executes the change ([Mutation]). Once enough replicas have stored it, the coordinator examines their
/// combined state ([Effect]). The coordinator then decides whether a second round is needed, and computes the reply.
public non-sealed interface TypeChange extends Mutation {

    /// Writes the kind and then the rest of the change, in the form that `leaderless.value.type.DataTypes` reads.
    void writeTo(BytesWriter out);

    /// Returns [Lifetime#KEPT], because the added event expires together with the existing contents of the key.
    @Override
    default long end() {
        return Lifetime.KEPT;
    }

    /// Returns whether this change created the sibling or is counted in it.
    default boolean isContainedIn(Sibling sibling, Effect effect) {
        return sibling.part() != null && sibling.operation().equals(effect.operation());
    }

    /// Returns whether a second round must execute the change again on the combined state. That is necessary if other
    /// replicas hold events that the change should have superseded, or if they know that data on which it builds
    /// has expired.
    default boolean isIncomplete(Effect effect) {
        return false;
    }

    /// Returns whether the key has another type, so that the change must be reverted.
    ///
    /// @param stateWithoutChange the known state of the key without this change
    /// @param rule decides which of several plain values readers see
    /// @param wallMillis the time that decides whether a value has expired
    default boolean hasWrongType(StoredObject stateWithoutChange, ConflictRule rule, long wallMillis) {
        return false;
    }

    /// Returns the number for the client's reply, based on the combined state after the first round.
    ///
    /// @param rule decides which of several plain values readers see
    /// @param existingElements the elements named by the change that the coordinator's replica already held
    long replyNumber(Effect effect, ConflictRule rule, Collection<Value> existingElements);

    /// Returns the number for the client's reply after the second round, when the replicas hold the result of the
    /// first round.
    ///
    /// @param firstRoundNumber the number that the first round computed
    default long replyNumberAfterSecondRound(
            long firstRoundNumber, Effect effect, ConflictRule rule, Collection<Value> existingElements) {
        return isIncrement() ? replyNumber(effect, rule, existingElements) : firstRoundNumber;
    }

    /// Returns the causal history that the client receives with the reply.
    ///
    /// @param object the object as the coordinator's replica stored it
    default CausalPast pastForClient(StoredObject object) {
        return object.past();
    }
}
