package io.murmur.actor.replica;

import io.murmur.machine.Now;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.SnapshotStore;
import java.util.concurrent.CompletableFuture;

/// Shortens the journal of a lane that has become quiet. Not thread-safe.
///
/// Pekko deletes old records only when further records cause a snapshot. After a bulk load or a mass deletion, the
/// journal would keep an event for each key. So a quiet lane takes two snapshots, and deletes everything before the
/// first. As always, a damaged snapshot can then be replaced by the one before it.
final class JournalTrim {

    static final long QUIET_MILLIS = 30_000;

    /// The number of events in one period up to which the lane is quiet.
    static final int QUIET_EVENTS_MAX = 1_000;

    /// The size of all journals from which two snapshots are worth their cost.
    private static final long JOURNAL_BYTES_MIN = 16L << 20;

    /// The number of events of this lane before it trims again. The journals of other lanes may still be large.
    private static final long EVENTS_MIN = 50_000;

    private static final long NONE = -1;

    private final DataDirectory directory;
    private final String persistenceId;
    private long periodEndNanos;
    private long eventsInPeriod;
    /// The journal may be long when the process starts.
    private long eventsSinceTrim = EVENTS_MIN;
    private boolean wantsSnapshot;
    private boolean isTrimming;
    /// The sequence number of the first snapshot of the running trim.
    private long firstSnapshot = NONE;

    JournalTrim(DataDirectory directory, String persistenceId, Now now) {
        this.directory = directory;
        this.persistenceId = persistenceId;
        this.periodEndNanos = now.nanosAfterMillis(QUIET_MILLIS);
    }

    void addEvents(int events) {
        eventsInPeriod += events;
        eventsSinceTrim += events;
    }

    /// Handles a tick, and returns whether the lane should take a snapshot now.
    boolean tick(Now now) {
        if (now.hasReached(periodEndNanos)) {
            // This also ends a trim whose snapshot has failed.
            isTrimming = eventsInPeriod <= QUIET_EVENTS_MAX
                    && eventsSinceTrim >= EVENTS_MIN
                    && directory.hasSpace()
                    && new JournalStore(directory).estimatedBytes() >= JOURNAL_BYTES_MIN;
            wantsSnapshot = isTrimming;
            firstSnapshot = NONE;
            eventsInPeriod = 0;
            periodEndNanos = now.nanosAfterMillis(QUIET_MILLIS);
        }
        boolean isDue = wantsSnapshot;
        wantsSnapshot = false;
        return isDue;
    }

    /// Records that a snapshot is durable.
    ///
    /// @return completes when the deletions that the snapshot allows are written. If they fail, the next regular
    ///     snapshots delete the same records
    CompletableFuture<Void> onSnapshot(long sequence) {
        if (isTrimming && firstSnapshot == NONE) {
            firstSnapshot = sequence;
            wantsSnapshot = true;
        } else if (isTrimming) {
            isTrimming = false;
            eventsSinceTrim = 0;
            long first = firstSnapshot;
            var older = new SnapshotStore.Bounds(0, first - 1, Long.MIN_VALUE, Long.MAX_VALUE);
            return new SnapshotStore(directory)
                    .delete(persistenceId, older)
                    .thenCompose(_ -> new JournalStore(directory).deleteTo(persistenceId, first));
        }
        return CompletableFuture.completedFuture(null);
    }
}
