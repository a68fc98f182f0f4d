package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;

/// What an earlier attempt of a write has left at the replicas that remember it. That attempt may have stopped
/// before it superseded concurrent writes.
public record PreviousAttempt(OperationId operation, StoredObject object) {

    /// Whether the write stands beside siblings that it should have superseded.
    ///
    /// An expiry does not count if it applies to a value of the key. If that value is gone, the expiry was set
    /// before this operation, or for something that this operation has superseded.
    public boolean isOneOfSeveral() {
        return object.siblings().stream().filter(sibling -> !sibling.isExpiry()).count() > 1
                || (isAlive() && object.siblings().stream().anyMatch(this::isLeftOver));
    }

    private boolean isLeftOver(Sibling sibling) {
        return sibling.isExpiry()
                && !sibling.operation().equals(operation)
                && object.siblings().stream().noneMatch(other -> sibling.isAbout(other.dot()));
    }

    /// Whether the superseding event may be created now. That is safe only while the write's own event is alive. If
    /// another event has superseded it, and that event has siblings, nobody can tell whether the write should have
    /// superseded one of them. A new event might then hide a later write. The same holds for elements and
    /// increments that were added since.
    public boolean mayBeFinished() {
        return isAlive() && object.siblings().stream().noneMatch(sibling -> sibling.amount() != null);
    }

    private boolean isAlive() {
        return object.siblings().stream()
                .anyMatch(sibling -> sibling.operation().equals(operation));
    }
}
