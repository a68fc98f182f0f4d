package io.murmur.sim.check;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.sim.History;
import java.util.List;

/// Checks durability, quorum reads and conflict handling. A read that begins after a write of its key was
/// acknowledged must return that write, or a write that knew it.
///
/// For each dot that the acknowledgement covers, the object that was read must hold one of these:
///
/// - the dot itself
/// - a sibling created by a write that knew the dot and had superseded it
/// - a retry of the same operation
/// - a delete that knew the dot and was purged
///
/// [DeletedStaysDeleted] checks that purged values do not return.
public final class AcknowledgedWritesSurvive implements Checker {

    private final boolean readsMeetWrites;

    /// A checker of one run.
    ///
    /// @param readsMeetWrites whether R + W > N; if not, only the reads at the end that ask all replicas are
    ///     checked
    public AcknowledgedWritesSurvive(boolean readsMeetWrites) {
        this.readsMeetWrites = readsMeetWrites;
    }

    @Override
    public void check(History history) {
        for (History.Operation write : history.operations()) {
            VersionVector acknowledged = write.acknowledged();
            if (acknowledged != null) {
                checkReadsAfter(history, write, acknowledged);
            }
        }
    }

    private void checkReadsAfter(History history, History.Operation write, VersionVector acknowledged) {
        for (History.Operation read : history.operations()) {
            StoredObject seen = read.seen();
            if (seen != null
                    && (readsMeetWrites || read.asksAll())
                    && write.key().equals(read.key())
                    && write.endedBefore(read)) {
                checkPair(history, write, acknowledged, read, seen);
            }
        }
    }

    private void checkPair(
            History history,
            History.Operation write,
            VersionVector acknowledged,
            History.Operation read,
            StoredObject seen) {
        List<History.Creating> creations = history.creationsOf(write.key()).stream()
                .filter(creating -> creating.operation().equals(write.write()))
                .filter(creating -> acknowledged
                        .merge(history.purgedBefore(write.key(), write.endNanos()))
                        .covers(creating.dot()))
                .toList();
        if (creations.isEmpty()) {
            history.violate(write + " was acknowledged without an event of its own");
        }
        for (History.Creating creating : creations) {
            boolean wasPurged =
                    history.purgedBefore(write.key(), read.endNanos()).covers(creating.dot());
            if (!wasPurged) {
                history.judged("AcknowledgedWritesSurvive");
            }
            if (!wasPurged && !survives(history, creating, seen)) {
                history.violate("lost: " + write + " (dot " + creating.dot() + ") is not in " + read + "; minted: "
                        + history.creationsOf(write.key()));
            }
        }
    }

    private boolean survives(History history, History.Creating creating, StoredObject seen) {
        for (Sibling sibling : seen.siblings()) {
            if (sibling.operation().equals(creating.operation()) || wasSuperseded(history, creating, sibling, seen)) {
                return true;
            }
        }
        // A fallback node supersedes its own earlier write, although it has forgotten that write's context.
        return history.creationsOf(creating.key()).stream()
                .filter(later -> later.tryNanos() > creating.tryNanos() && supersedes(later, creating))
                .anyMatch(later -> seen.context().covers(later.dot()) && survives(history, later, seen));
    }

    private static boolean supersedes(History.Creating later, History.Creating creating) {
        return later.object().context().covers(creating.dot())
                && !later.object().holds(creating.dot());
    }

    /// Returns whether the operation that `sibling` shows knew the event, either through this dot or through
    /// another dot of the same operation that was merged into it.
    private static boolean wasSuperseded(
            History history, History.Creating creating, Sibling sibling, StoredObject seen) {
        return history.creationsOf(creating.key()).stream()
                .filter(later -> later.operation().equals(sibling.operation()))
                .filter(later -> seen.context().covers(later.dot()))
                .anyMatch(later -> supersedes(later, creating));
    }
}
