package io.murmur.storage;

import io.murmur.storage.rocks.Reclaimable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Returns the space of deleted keys to the file system, on a thread of its own. Thread-safe.
///
/// Normally a database is compacted only if that frees a good part of it. When the free disk space falls to the
/// reserve, every deletion is compacted. That work continues for some minutes after the shortage, because
/// the first freed bytes end the shortage before most deletions are flushed.
public final class SpaceReclaimer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);
    private static final long PERIOD_MILLIS = 2_000;
    private static final int ROUNDS_AFTER_SHORTAGE = 90;

    /// After a shortage, only one in this number of rounds does work. Each round flushes, which is costly while
    /// clients write.
    private static final int ROUND_INTERVAL_AFTER_SHORTAGE = 10;

    /// The number of rounds between two inspections, normally and during a shortage.
    private static final int INSPECTION_ROUNDS = 10;

    private static final int SHORTAGE_INSPECTION_ROUNDS = 3;

    /// The number of steps after which a round ends, so that a long series of compactions does not hide a shortage.
    private static final int ROUND_STEPS_MAX = 32;

    private final DiskSpace diskSpace;
    private final List<Supplier<? extends Reclaimable>> stores = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("murmur-reclaim").daemon(true).factory());

    /// The number of rounds until the work after a shortage ends, or -1 if it has ended.
    private int remainingRounds = -1;

    private int roundsSinceInspection;

    SpaceReclaimer(DiskSpace diskSpace) {
        this.diskSpace = diskSpace;
        var _ = scheduler.scheduleWithFixedDelay(this::runRound, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Adds a database.
    ///
    /// @param store returns the database that is currently open, because a corrupt one may be replaced
    public void add(Supplier<? extends Reclaimable> store) {
        stores.add(store);
    }

    private void runRound() {
        boolean isShortOfSpace = !diskSpace.hasSpace();
        remainingRounds = isShortOfSpace ? ROUNDS_AFTER_SHORTAGE : Math.max(-1, remainingRounds - 1);
        // During a shortage the counter stays at its start value, which is a multiple of the interval.
        boolean reclaimsAll = remainingRounds % ROUND_INTERVAL_AFTER_SHORTAGE == 0;
        boolean inspects = ++roundsSinceInspection >= (isShortOfSpace ? SHORTAGE_INSPECTION_ROUNDS : INSPECTION_ROUNDS);
        if (inspects) {
            roundsSinceInspection = 0;
        }
        for (Supplier<? extends Reclaimable> current : stores) {
            Reclaimable store = current.get();
            try {
                if (inspects) {
                    inspect(store, isShortOfSpace);
                }
                compact(store, reclaimsAll, diskSpace.spaceForReclaiming(isShortOfSpace));
            } catch (IOException failed) {
                warn(failed);
            }
        }
    }

    /// Inspects a store. A failure must not prevent the compactions, which may be the only way out of a full disk.
    private void inspect(Reclaimable store, boolean isShortOfSpace) {
        try {
            store.inspectSpace(isShortOfSpace, diskSpace.spaceForReclaiming(isShortOfSpace));
        } catch (IOException failed) {
            warn(failed);
        }
    }

    private void compact(Reclaimable store, boolean reclaimsAll, LongPredicate hasSpaceFor) throws IOException {
        boolean hasMore = true;
        for (int steps = 0; hasMore && steps < ROUND_STEPS_MAX && !scheduler.isShutdown(); steps++) {
            hasMore = store.compactIfDue(hasSpaceFor) || (reclaimsAll && store.reclaim(hasSpaceFor));
        }
    }

    private void warn(IOException failed) {
        if (!scheduler.isShutdown()) {
            LOG.warn("The space of deleted keys could not be freed: {}", failed.getMessage());
        }
    }

    /// Stops scheduling work, without waiting. Closing a database aborts its running step.
    @Override
    public void close() {
        scheduler.shutdown();
    }
}
