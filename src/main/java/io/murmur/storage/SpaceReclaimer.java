package io.murmur.storage;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Returns the space of deleted keys to the file system when the free disk space falls to the reserve. Thread-safe.
///
/// The work continues for some minutes after the shortage, because the first freed bytes end the shortage before most
/// deletions are flushed.
public final class SpaceReclaimer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);
    private static final long PERIOD_MILLIS = 2_000;
    private static final int ROUNDS_AFTER_SHORTAGE = 90;

    /// After a shortage, only one in this number of rounds does work. Each round flushes, which is costly while
    /// clients write.
    private static final int ROUND_INTERVAL_AFTER_SHORTAGE = 10;

    /// A database whose space can be reclaimed.
    @FunctionalInterface
    public interface Store {

        /// Does a bounded amount of work. Blocks.
        ///
        /// @param hasSpaceFor tests whether the disk has space for a given number of bytes
        /// @return false if there was nothing to do, or not enough space to do it
        boolean reclaim(LongPredicate hasSpaceFor) throws IOException;
    }

    private final DiskSpace diskSpace;
    private final List<Store> stores = new CopyOnWriteArrayList<>();
    /// The stores that are reclaimed even without a shortage, if they have many deletions.
    private final List<Store> eagerStores = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("murmur-reclaim").daemon(true).factory());

    /// The number of rounds until the work after a shortage ends, or -1 if it has ended.
    private int remainingRounds = -1;

    SpaceReclaimer(DiskSpace diskSpace) {
        this.diskSpace = diskSpace;
        var _ = scheduler.scheduleWithFixedDelay(this::runRound, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Adds a database whose space is reclaimed during a shortage.
    public void add(Store store) {
        stores.add(store);
    }

    /// Adds a database whose space is reclaimed during a shortage, and also whenever `hasManyDeletions` is true.
    public void add(Store store, BooleanSupplier hasManyDeletions) {
        add(store);
        eagerStores.add(hasSpaceFor -> hasManyDeletions.getAsBoolean() && store.reclaim(hasSpaceFor));
    }

    private void runRound() {
        remainingRounds = diskSpace.hasSpace() ? Math.max(-1, remainingRounds - 1) : ROUNDS_AFTER_SHORTAGE;
        // During a shortage the counter stays at its start value, which is a multiple of the interval. So every round
        // then covers all stores.
        List<Store> dueStores = remainingRounds % ROUND_INTERVAL_AFTER_SHORTAGE == 0 ? stores : eagerStores;
        boolean hasMore = true;
        while (hasMore && !scheduler.isShutdown()) {
            // Counting gives every store a step. `anyMatch` would stop at the first store that has work.
            hasMore = dueStores.stream().filter(this::reclaimOnce).count() > 0;
        }
    }

    private boolean reclaimOnce(Store store) {
        try {
            return store.reclaim(diskSpace::hasSpaceFor);
        } catch (IOException failed) {
            if (!scheduler.isShutdown()) {
                LOG.warn("The space of deleted keys could not be freed: {}", failed.getMessage());
            }
            return false;
        }
    }

    /// Stops scheduling work, without waiting. Closing a database waits for its running step.
    @Override
    public void close() {
        scheduler.shutdown();
    }
}
