package io.murmur.sim.check;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.sim.History;

/// Checks monotonic reads. With blocking read repair and 2R > N, the second of two successive reads of a key must
/// know everything that the first read knew.
public final class ReadsNeverGoBack implements Checker {

    @Override
    public void check(History history) {
        for (History.Operation first : history.operations()) {
            StoredObject before = first.seen();
            if (before != null && before.context().size() > 0) {
                checkReadsAfter(history, first, before);
            }
        }
    }

    private static void checkReadsAfter(History history, History.Operation first, StoredObject before) {
        for (History.Operation second : history.operations()) {
            StoredObject after = second.seen();
            if (after != null && first.key().equals(second.key()) && first.endedBefore(second)) {
                history.judged("ReadsNeverGoBack");
                if (!knownTo(history, second, after).dominates(before.context())) {
                    history.violate("went back: " + second + " knows less than " + first);
                }
            }
        }
    }

    /// Returns the events that a read knew. A read counts as knowing the events that were purged earlier.
    /// [DeletedStaysDeleted] checks that these events are not shown again.
    private static VersionVector knownTo(History history, History.Operation read, StoredObject seen) {
        return seen.context().merge(history.purgedBefore(read.key(), read.endNanos()));
    }
}
