package io.murmur.leaderless.value.change;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.jspecify.annotations.Nullable;

/// The conditions under which a replica carries out a change.
///
/// @param conflict which of several plain values readers see
/// @param self the actor that creates the events
/// @param operation the operation that requests the change
/// @param attempt which event of the operation to create
/// @param past the causal history of the writer; the change may supersede only this
/// @param wallMillis the time at which expiry is judged
public record Terms(
        Rules rules,
        ConflictRule conflict,
        ActorId self,
        OperationId operation,
        Attempt attempt,
        CausalPast past,
        long wallMillis) {

    /// The settings that apply to all changes.
    ///
    /// @param siblingsMax a write that would leave more siblings is refused
    /// @param elementsMax a change that would leave a collection with more elements is refused
    public record Rules(int siblingsMax, int elementsMax, ObjectMerge merge, Safeguards safeguards) {}

    /// Whether this rule of the protocol is enabled. Tests disable single rules.
    public boolean has(Safeguard safeguard) {
        return rules.safeguards().has(safeguard);
    }

    public ObjectMerge merge() {
        return rules.merge();
    }

    /// The current expiry of the key, for a sibling that is added to it; null if the key does not expire.
    public @Nullable Expiry expiryOf(StoredObject current) {
        long end = current.isAliveAt(wallMillis) ? current.expiresAt() : Expiry.NEVER;
        return end == Expiry.NEVER ? null : Expiry.at(end);
    }
}
