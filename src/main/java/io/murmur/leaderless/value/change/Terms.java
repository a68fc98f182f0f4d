package io.murmur.leaderless.value.change;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.jspecify.annotations.Nullable;

/// The parameters with which a replica executes a [Mutation].
///
/// @param conflict decides which of several plain values readers see
/// @param self the writer that creates the events
/// @param operation the id of the client's operation
/// @param past the causal history that the write has seen. The change may supersede only events of this history
/// @param wallMillis the time that decides whether a value has expired
/// @param derivesExpiry whether all members derive expiry times by the rules of [io.murmur.leaderless.value.Deadlines]
/// @param expiredSpansMax how many expired [io.murmur.leaderless.value.RowSpan]s a writer may keep beside a new one
public record Terms(
        Rules rules,
        ConflictRule conflict,
        ActorId self,
        OperationId operation,
        Attempt attempt,
        CausalPast past,
        long wallMillis,
        boolean derivesExpiry,
        int expiredSpansMax) {

    /// Creates the terms in a cluster whose members all run this version.
    public Terms(
            Rules rules,
            ConflictRule conflict,
            ActorId self,
            OperationId operation,
            Attempt attempt,
            CausalPast past,
            long wallMillis) {
        this(rules, conflict, self, operation, attempt, past, wallMillis, true, Addition.EXPIRED_LIVES_MAX);
    }

    /// The settings that apply to all changes.
    ///
    /// @param siblingsMax the maximum number of siblings of a key. A write that would exceed it is refused
    /// @param elementsMax the maximum number of elements of a collection. A change that would exceed it is refused
    public record Rules(int siblingsMax, int elementsMax, ObjectMerge merge, Safeguards safeguards) {}

    /// Returns whether a rule of the protocol is enabled. Only tests disable rules.
    public boolean isEnabled(Safeguard safeguard) {
        return rules.safeguards().has(safeguard);
    }

    public ObjectMerge merge() {
        return rules.merge();
    }

    /// Returns the same terms at another time.
    public Terms at(long otherMillis) {
        return new Terms(rules, conflict, self, operation, attempt, past, otherMillis, derivesExpiry, expiredSpansMax);
    }

    /// Returns whether readers see that the key exists.
    public boolean shows(StoredObject object) {
        return object.isAliveAt(wallMillis)
                && (conflict != ConflictRule.LAST_WRITER || object.typeAt(conflict, wallMillis) != null);
    }

    /// Returns the time at which the key expires, as the expiry of a value that replaces it. Null if there is none.
    public @Nullable Expiry expiryOf(StoredObject current) {
        long atMillis = current.expiryTimeAt(conflict, wallMillis);
        return atMillis == Expiry.NEVER || atMillis <= wallMillis ? null : Expiry.at(atMillis);
    }

    /// Returns whether the next increment may be added to a count, instead of starting a new one. A count that only a
    /// concurrent deadline keeps alive is not continued, because a write that has not seen the increment may
    /// still shorten that deadline, and a node of 0.7 may withdraw it.
    public boolean mayContinue(Sibling count, StoredObject current) {
        return current.expiryTimeOf(count) > wallMillis
                && !(current.deadlines().hasPassedFor(count, wallMillis)
                        && isEnabled(Safeguard.NEW_COUNT_AFTER_PASSED_EXPIRY));
    }
}
