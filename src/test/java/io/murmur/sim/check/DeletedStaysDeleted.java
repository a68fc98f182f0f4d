package io.murmur.sim.check;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.sim.History;
import io.murmur.sim.World;

/// Checks that a value that a delete has superseded is not shown again after the delete was purged.
public final class DeletedStaysDeleted implements Checker {

    @Override
    public void check(History history) {
        for (History.Operation read : history.operations()) {
            StoredObject seen = read.seen();
            if (seen != null) {
                checkSeen(history, read, seen);
            }
        }
    }

    private static void checkSeen(History history, History.Operation read, StoredObject seen) {
        VersionVector purged = history.purgedBefore(read.key(), read.startNanos());
        if (purged.size() > 0) {
            history.judged("DeletedStaysDeleted");
        }
        for (Sibling sibling : seen.siblings()) {
            if (isShown(read, seen, sibling) && purged.covers(sibling.dot())) {
                history.violate("came back: " + sibling.dot() + " was deleted and purged, and is shown by " + read);
            }
        }
    }

    /// Returns whether the read shows the sibling. A replica may still hold an expired value together with its
    /// expiry.
    private static boolean isShown(History.Operation read, StoredObject seen, Sibling sibling) {
        return sibling.isValue() && seen.expiryTimeOf(sibling) > World.wallMillis(read.startNanos());
    }
}
