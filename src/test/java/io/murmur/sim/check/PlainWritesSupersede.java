package io.murmur.sim.check;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.sim.History;
import io.murmur.sim.World;

/// Checks that an acknowledged write without a context supersedes every write that was acknowledged before it began.
/// No later read may show one of those earlier writes.
///
/// The exceptions are a delete and an expired value that some replicas have already purged. They hide nothing and are
/// not shown. An `EXPIRE` whose time had passed may stay too, because it ends the additions that are still to arrive.
public final class PlainWritesSupersede implements Checker {

    @Override
    public void check(History history) {
        for (History.Operation later : history.operations()) {
            if (later.acknowledged() != null && later.isPlain()) {
                checkWritesBefore(history, later);
            }
        }
    }

    private static void checkWritesBefore(History history, History.Operation later) {
        for (History.Operation earlier : history.operations()) {
            VersionVector acknowledged = earlier.acknowledged();
            if (acknowledged != null && earlier.key().equals(later.key()) && earlier.endedBefore(later)) {
                checkReads(history, earlier, acknowledged, later);
            }
        }
    }

    private static void checkReads(
            History history, History.Operation earlier, VersionVector acknowledged, History.Operation later) {
        for (History.Operation read : history.operations()) {
            StoredObject seen = read.seen();
            if (seen != null && read.key().equals(later.key()) && later.endedBefore(read)) {
                VersionVector purged = history.purgedBefore(read.key(), read.endNanos());
                long laterMillis = World.wallMillis(later.endNanos());
                boolean shows = seen.siblings().stream()
                        .filter(sibling -> !sibling.isExpiry() || sibling.storedExpiryTime() > laterMillis)
                        .filter(sibling -> !purged.covers(sibling.dot())
                                || (sibling.isValue()
                                        && seen.expiryTimeOf(sibling) > World.wallMillis(read.startNanos())))
                        .anyMatch(sibling ->
                                sibling.operation().equals(earlier.write()) && acknowledged.covers(sibling.dot()));
                history.judged("PlainWritesSupersede");
                if (shows) {
                    history.violate("not superseded: " + earlier + " is still shown by " + read + " after " + later);
                }
            }
        }
    }
}
