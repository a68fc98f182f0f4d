package io.murmur.sim.check;

import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.sim.History;

/// Checks the second half of at-most-once execution. Suppose that one read has shown an operation, and a later read
/// has shown it superseded. No attempt that begins after that may execute the operation again.
///
/// This does not hold for attempts that began *before*. The event of such an attempt may arrive late and become a
/// sibling of the newer value. Without consensus, two concurrent attempts cannot know of each other, because one may
/// have asked the replicas before the other's event reached them (seed 31,571). A plain write in progress may also be
/// superseded by a concurrent write, and then supersede that write with its second dot.
public final class SupersededStaysSuperseded implements Checker {

    @Override
    public void check(History history) {
        for (History.Operation third : history.operations()) {
            StoredObject seen = third.seen();
            if (seen != null) {
                seen.siblings().forEach(shown -> checkShown(history, shown, third));
            }
        }
        history.operations().stream()
                .filter(write -> couldTakeEffectAgain(history, write))
                .forEach(_ -> history.judged("SupersededStaysSuperseded"));
    }

    /// Returns whether reads showed the write and later showed it superseded, and the write was retried or never
    /// acknowledged. Other writes have no late attempt that could break the guarantee.
    private static boolean couldTakeEffectAgain(History history, History.Operation write) {
        OperationId id = write.write();
        if (id == null || (write.acknowledged() != null && !write.isRepeated())) {
            return false;
        }
        return history.operations().stream().anyMatch(read -> {
            StoredObject seen = read.seen();
            return seen != null
                    && read.key().equals(write.key())
                    && !shows(seen, id)
                    && wasShownBefore(history, id, read);
        });
    }

    private static void checkShown(History history, Sibling shown, History.Operation third) {
        History.Creating creating = history.creating(third.key(), shown.dot());
        // Cleanups share one id, and so do the evictions of a node. They are not attempts of one operation.
        boolean hasSharedId = shown.isEviction() || shown.operation().equals(OperationId.CLEANUP);
        if (creating != null && creating.attempt() != Attempt.GENERAL && !hasSharedId) {
            checkTry(history, creating, third);
        }
    }

    private static void checkTry(History history, History.Creating creating, History.Operation third) {
        for (History.Operation second : history.operations()) {
            StoredObject seen = second.seen();
            if (seen != null
                    && second.key().equals(third.key())
                    && second.endNanos() < creating.tryNanos()
                    && !shows(seen, creating.operation())
                    && wasShownBefore(history, creating.operation(), second)) {
                history.violate("took effect again: " + creating.operation() + " was superseded for " + second
                        + " and is shown by " + third);
            }
        }
    }

    private static boolean wasShownBefore(History history, OperationId operation, History.Operation second) {
        for (History.Operation first : history.operations()) {
            StoredObject seen = first.seen();
            if (seen != null
                    && first.key().equals(second.key())
                    && first.endedBefore(second)
                    && shows(seen, operation)) {
                return true;
            }
        }
        return false;
    }

    private static boolean shows(StoredObject seen, OperationId operation) {
        return seen.siblings().stream().anyMatch(sibling -> sibling.operation().equals(operation));
    }
}
