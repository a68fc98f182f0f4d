package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;

/// The state of a key at the replicas that remember an earlier attempt of a write. That attempt may have stopped
/// before the general route, which supersedes the other values of the key.
public record PreviousAttempt(OperationId operation, StoredObject object) {

    /// Returns whether the object still has siblings that the write should have superseded.
    ///
    /// An expiry does not count if it applies to a value that the key still holds. If that value is gone, the
    /// expiry was set before this operation, or for a value that this operation has superseded.
    public boolean hasSiblingsToSupersede() {
        return object.siblings().stream().filter(sibling -> !sibling.isExpiry()).count() > 1
                || (holdsOwnEvent() && object.siblings().stream().anyMatch(this::isOrphanedExpiry));
    }

    private boolean isOrphanedExpiry(Sibling sibling) {
        return sibling.isExpiry()
                && !sibling.operation().equals(operation)
                && object.siblings().stream().noneMatch(other -> sibling.expiryCovers(other.dot()));
    }

    /// Returns whether the retry may create the superseding event that the earlier attempt did not create.
    ///
    /// That is safe only while the write's own event is still a sibling. If another event has superseded it and has
    /// siblings of its own, it is unknown whether the write should have superseded those siblings. A new event
    /// could then hide a later write. The same risk exists for elements and increments that were added in the
    /// meantime.
    public boolean canFinishSafely() {
        // The elements of a copied collection stay siblings after later changes, so they prove nothing.
        return holdsOwnEvent()
                && object.siblings().stream()
                        .noneMatch(sibling -> sibling.keyTotal() != null
                                || (sibling.element() != null
                                        && sibling.operation().equals(operation)));
    }

    private boolean holdsOwnEvent() {
        return object.siblings().stream()
                .anyMatch(sibling -> sibling.operation().equals(operation));
    }
}
