package io.murmur.leaderless.value.change;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The parameters with which a replica executes a [Mutation].
///
/// @param conflict decides which of several plain values readers see
/// @param self the writer that creates the events
/// @param operation the id of the client's operation
/// @param attempt which event of the operation to create
/// @param past the causal history that the write has seen. The change may supersede only events of this history
/// @param wallMillis the time that decides whether a value has expired
/// @param isLocal whether the write is acknowledged without asking another replica, as in `passive`
public record Terms(
        Rules rules,
        ConflictRule conflict,
        ActorId self,
        OperationId operation,
        Attempt attempt,
        CausalPast past,
        long wallMillis,
        boolean isLocal) {

    /// Creates the terms of a write that other replicas confirm.
    public Terms(
            Rules rules,
            ConflictRule conflict,
            ActorId self,
            OperationId operation,
            Attempt attempt,
            CausalPast past,
            long wallMillis) {
        this(rules, conflict, self, operation, attempt, past, wallMillis, false);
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

    /// Returns the current expiry of the key, which a new sibling inherits, or null if the key does not expire.
    public @Nullable Expiry expiryOf(StoredObject current) {
        return expiryOf(current, _ -> true);
    }

    /// Like [#expiryOf(StoredObject)], but only the selected values count.
    public @Nullable Expiry expiryOf(StoredObject current, Predicate<Sibling> selector) {
        long expiresAtMillis = current.keyExpiryTime(selector, wallMillis);
        return expiresAtMillis == Expiry.NEVER || expiresAtMillis <= wallMillis ? null : Expiry.at(expiresAtMillis);
    }

    /// Returns whether the next increment may be added to a count, instead of starting a new one.
    public boolean mayContinue(Sibling count, StoredObject current) {
        return current.expiryTimeOf(count) > wallMillis
                && !(current.hasPassedExpiryOf(count, wallMillis)
                        && isEnabled(Safeguard.NEW_COUNT_AFTER_PASSED_EXPIRY));
    }

    /// Returns whether one of the selected counts includes an increment, and has not expired.
    public boolean isInLiveCount(Dot increment, StoredObject current, Predicate<Sibling> selector) {
        return current.siblings().stream()
                .anyMatch(count ->
                        count.includes(increment) && selector.test(count) && current.expiryTimeOf(count) > wallMillis);
    }
}
