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
        void take(List<Key> keys);

        /// Returns approximately how many more keys are wanted, or 0 to stop.
        int wanted();

        /// Called when the iteration has stopped, because no more keys are wanted or none are left.
        void stopped();

        /// Called when the keys at the current position could not be listed.
        void failed(Outcome outcome);
    }

    private final Call call;
    private final ShownCluster cluster;
    private final Partitions partitions;
    private final Visitor visitor;
    private final ScanCursor from;
    private final int database;
    private int slot;
    private long hash;
    private int pagesRequested;
    /// The number of keys that were passed to the visitor so far.
    private long shown;
    private boolean listsOnePartition;

    /// Creates an iteration over the selected database, from the cursor `from`. Call [#proceed] to start it.
    KeyWalk(Call call, ShownCluster shown, Visitor visitor, ScanCursor from) {
        this(call, shown, visitor, from, call.session().database());
    }

    /// Creates an iteration over the given database.
    KeyWalk(Call call, ShownCluster shown, Visitor visitor, ScanCursor from, int database) {
        this.database = database;
        this.call = call;
        this.cluster = shown;
        this.partitions = cluster.snapshot().partitions();
        this.visitor = visitor;
        this.from = from;
        this.slot = from.slot();
        this.hash = from.hash();
    }

    /// Returns the current position as a cursor.
    ScanCursor cursor() {
        SlotShare share = from.share();
        return ScanCursor.at(share == null ? cluster.share() : share, slot, hash);
    }

    /// Returns whether the cursor has advanced since this iteration started.
    boolean hasMoved() {
        ScanCursor now = cursor();
        return now.slot() != from.slot() || now.hash() != from.hash();
    }

    /// Returns whether an iteration from the current cursor would list `key` again. A cursor has limited precision,
    /// so it may point before the last keys that were listed.
    boolean isAhead(Key key, NamespaceSource namespaces) {
        ScanCursor now = cursor();
        return GroupPlan.homeOf(key, namespaces.current(), partitions) == partitions.ofSlot(now.slot())
                && Long.compareUnsigned(key.hash(), now.hash()) >= 0;
    }

    /// Returns the number of pages requested so far.
    int pagesRequested() {
        return pagesRequested;
    }

    /// Skips the rest of the current partition.
    void skipPartition() {
        slot = partitions.firstSlotOf(partitions.ofSlot(slot)) + partitions.slotsPer();
        hash = 0;
    }

    /// Starts or continues the iteration, until the visitor wants no more keys or none are left.
    void proceed() {
        int wanted = visitor.wanted();
        List<Integer> chosen = wanted > 0 ? choose(wanted) : List.of();
        if (chosen.isEmpty()) {
            visitor.stopped();
            return;
        }
        slot = partitions.firstSlotOf(chosen.getFirst());
        Outcome[] pages = new Outcome[chosen.size()];
        int[] waiting = {pages.length};
        pagesRequested += pages.length;
        for (int i = 0; i < pages.length; i++) {
            int index = i;
            // Only the first partition continues at `hash`. The others start at their beginning.
            call.submit(new ClientOperation.List(chosen.get(i), i == 0 ? hash : 0, wanted, database), outcome -> {
                pages[index] = outcome;
                waiting[0]--;
                if (waiting[0] == 0) {
                    deliverPages(chosen, Arrays.asList(pages));
                }
            });
        }
    }

    /// Returns the partitions to list next. The list is empty at the end of the iteration.
    private List<Integer> choose(int wanted) {
        // The number of keys wanted, divided by the average number of keys per page so far.
        long atOnce = listsOnePartition
                ? 1
                : Math.clamp(wanted * (long) pagesRequested / Math.max(1, shown), 1, CONCURRENT_PARTITIONS_MAX);
        List<Integer> chosen = new ArrayList<>();
        for (int partition = partitions.ofSlot(slot);
                partition < partitions.count() && chosen.size() < atOnce;
                partition++) {
            if (isListed(partition)) {
                chosen.add(partition);
            }
        }
        if (chosen.isEmpty()) {
            slot = ScanCursor.END_SLOT;
            hash = 0;
        }
        return chosen;
    }

    private boolean isListed(int partition) {
        SlotShare share = from.share();
        return share == null ? cluster.isListed(partition) : cluster.isListed(partition, share);
    }

    /// Passes the pages to the visitor in order. If one of several requests failed, it is retried alone, because the
    /// number of concurrent requests may have caused the failure.
    private void deliverPages(List<Integer> chosen, List<Outcome> pages) {
        listsOnePartition = false;
        for (int i = 0; i < pages.size(); i++) {
            if (i > 0) {
                slot = partitions.firstSlotOf(chosen.get(i));
            }
            if (!(pages.get(i) instanceof Outcome.Listed(var keys, var nextHash, var last))) {
                listsOnePartition = true;
                if (pages.size() == 1) {
                    visitor.failed(pages.get(i));
                    return;
                }
                break;
            }
            hash = last ? 0 : nextHash;
            slot = last ? slot + partitions.slotsPer() : slot;
            shown += keys.size();
            visitor.take(keys);
            // If this partition has more keys, the pages of the later partitions are dropped and requested again.
            if (!last || visitor.wanted() == 0) {
                break;
            }
        }
        proceed();
    }
}
