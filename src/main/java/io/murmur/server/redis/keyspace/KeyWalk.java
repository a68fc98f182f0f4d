package io.murmur.server.redis.keyspace;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.cluster.SlotShare;
import io.murmur.server.redis.command.Call;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Iterates page by page over the keys that clients of a port can see, sorted by partition and hash. `SCAN`, `KEYS`,
/// `FLUSHDB` and similar commands implement [Visitor] to receive the keys.
///
/// A small data set is spread over as many partitions as a large one, so a partition may have very few keys. Each
/// step therefore lists several partitions at once. Their number is estimated from the keys found so far and the
/// number of keys wanted. Surplus keys are dropped.
///
/// The iteration covers the partitions of the cursor's [SlotShare] until its end, even if their slots are assigned to
/// other nodes meanwhile.
final class KeyWalk {

    /// The maximum number of partitions that are listed at once.
    private static final int CONCURRENT_PARTITIONS_MAX = 64;

    /// Receives the keys of an iteration, and decides when it stops.
    interface Visitor {

        /// Receives the next keys.
        void onKeys(List<Key> keys);

        /// Returns approximately how many more keys are wanted, or 0 to stop.
        int keysWanted();

        /// Called when the iteration has stopped, because no more keys are wanted or none are left.
        void onStopped();

        /// Called when the keys at the current position could not be listed.
        void onFailure(Outcome outcome);

        /// Returns whether leaderless keys that have expired, but are still stored, are wanted too.
        default boolean wantsExpiredKeys() {
            return false;
        }
    }

    private final Call call;
    private final ShownCluster cluster;
    private final Partitions partitions;
    private final Visitor visitor;
    private final ScanCursor startCursor;
    private final int database;
    private int slot;
    private long hash;
    private int pagesRequested;
    /// The number of keys that were passed to the visitor so far.
    private long shown;
    private boolean isRetryingAlone;

    /// Creates an iteration over the selected database, from the cursor `startCursor`. Call [#proceed] to start it.
    KeyWalk(Call call, ShownCluster shown, Visitor visitor, ScanCursor startCursor) {
        this(call, shown, visitor, startCursor, call.session().database());
    }

    /// Creates an iteration over the given database.
    KeyWalk(Call call, ShownCluster shown, Visitor visitor, ScanCursor startCursor, int database) {
        this.database = database;
        this.call = call;
        this.cluster = shown;
        this.partitions = cluster.snapshot().partitions();
        this.visitor = visitor;
        this.startCursor = startCursor;
        this.slot = startCursor.slot();
        this.hash = startCursor.hash();
    }

    /// Returns the current position as a cursor.
    ScanCursor cursor() {
        SlotShare share = startCursor.share();
        return ScanCursor.roundedDown(share == null ? cluster.share() : share, slot, hash)
                .markable(partitions);
    }

    /// Returns whether the cursor has advanced since this iteration started.
    boolean hasAdvanced() {
        ScanCursor current = cursor();
        return current.slot() != startCursor.slot() || current.hash() != startCursor.hash();
    }

    /// Returns whether an iteration from the current cursor would list `key` again. A cursor has limited precision,
    /// so it may point before the last keys that were listed.
    boolean wouldListAgain(Key key, NamespaceSource namespaces) {
        ScanCursor current = cursor();
        return GroupPlan.homeOf(key, namespaces.current(), partitions) == partitions.ofSlot(current.slot())
                && Long.compareUnsigned(key.hash(), current.hash()) >= 0;
    }

    /// Returns the number of pages requested so far.
    int pagesRequested() {
        return pagesRequested;
    }

    /// Skips the rest of the current partition.
    void skipPartition() {
        slot = partitions.firstSlotOf(partitions.ofSlot(slot)) + partitions.slotsPerPartition();
        hash = 0;
    }

    /// Starts or continues the iteration, until the visitor wants no more keys or none are left.
    void proceed() {
        int keysWanted = visitor.keysWanted();
        List<Integer> nextPartitions = keysWanted > 0 ? choosePartitions(keysWanted) : List.of();
        if (nextPartitions.isEmpty()) {
            visitor.onStopped();
            return;
        }
        slot = partitions.firstSlotOf(nextPartitions.getFirst());
        Outcome[] pages = new Outcome[nextPartitions.size()];
        int[] pendingPages = {pages.length};
        pagesRequested += pages.length;
        for (int i = 0; i < pages.length; i++) {
            int index = i;
            // Only the first partition continues at `hash`. The others start at their beginning.
            call.submit(
                    new ClientOperation.List(
                            nextPartitions.get(i),
                            i == 0 ? hash : 0,
                            keysWanted,
                            database,
                            0,
                            visitor.wantsExpiredKeys()),
                    outcome -> {
                        pages[index] = outcome;
                        pendingPages[0]--;
                        if (pendingPages[0] == 0) {
                            deliverPages(nextPartitions, Arrays.asList(pages));
                        }
                    });
        }
    }

    /// Returns the partitions to list next. The list is empty at the end of the iteration.
    private List<Integer> choosePartitions(int keysWanted) {
        // The number of keys wanted, divided by the average number of keys per page so far.
        long concurrency = isRetryingAlone
                ? 1
                : Math.clamp(keysWanted * (long) pagesRequested / Math.max(1, shown), 1, CONCURRENT_PARTITIONS_MAX);
        List<Integer> nextPartitions = new ArrayList<>();
        for (int partition = partitions.ofSlot(slot);
                partition < partitions.count() && nextPartitions.size() < concurrency;
                partition++) {
            if (isListed(partition)) {
                nextPartitions.add(partition);
            }
        }
        if (nextPartitions.isEmpty()) {
            slot = ScanCursor.END_SLOT;
            hash = 0;
        }
        return nextPartitions;
    }

    private boolean isListed(int partition) {
        SlotShare share = startCursor.share();
        return share == null ? cluster.isListed(partition) : cluster.isListed(partition, share);
    }

    /// Passes the pages to the visitor in order. If one of several requests failed, it is retried alone, because the
    /// number of concurrent requests may have caused the failure.
    private void deliverPages(List<Integer> nextPartitions, List<Outcome> pages) {
        isRetryingAlone = false;
        for (int i = 0; i < pages.size(); i++) {
            if (i > 0) {
                slot = partitions.firstSlotOf(nextPartitions.get(i));
            }
            if (!(pages.get(i) instanceof Outcome.Listed(var keys, var nextHash, var isLastPage, _))) {
                isRetryingAlone = true;
                if (pages.size() == 1) {
                    visitor.onFailure(pages.get(i));
                    return;
                }
                break;
            }
            hash = isLastPage ? 0 : nextHash;
            slot = isLastPage ? slot + partitions.slotsPerPartition() : slot;
            shown += keys.size();
            visitor.onKeys(keys);
            // If this partition has more keys, the pages of the later partitions are dropped and requested again.
            if (!isLastPage || visitor.keysWanted() == 0) {
                break;
            }
        }
        proceed();
    }
}
