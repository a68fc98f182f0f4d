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

/// Iterates over the keys that clients of a port can see, page by page, sorted by partition and hash.
///
/// A small data set is spread over as many partitions as a large one. So each step asks as many partitions at the
/// same time as needed for the wanted number of keys, estimated from the keys found so far. Surplus keys are
/// dropped.
///
/// It lists the partitions of its cursor's share to the end, also if their slots are assigned to other nodes
/// meanwhile.
final class KeyWalk {

    private static final int AT_ONCE_MAX = 64;

    /// Receives the keys.
    interface Visitor {

        /// Takes the next keys.
        void take(List<Key> keys);

        /// Approximately how many more keys are wanted; 0 to stop.
        int wanted();

        /// The iteration has ended, because no more keys are wanted or there are none.
        void stopped();

        /// The keys at the current position could not be listed.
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
    private int looks;
    private long shown;
    private boolean looksAtOne;

    /// An iteration over the selected database from `from`. It starts with the first call of [#goOn].
    KeyWalk(Call call, ShownCluster shown, Visitor visitor, ScanCursor from) {
        this(call, shown, visitor, from, call.session().database());
    }

    /// The same over any database.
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

    /// The current position.
    ScanCursor cursor() {
        SlotShare share = from.share();
        return ScanCursor.at(share == null ? cluster.share() : share, slot, hash);
    }

    /// Whether the cursor is no longer the one at which this iteration began.
    boolean hasMoved() {
        ScanCursor now = cursor();
        return now.slot() != from.slot() || now.hash() != from.hash();
    }

    /// Whether an iteration from the current cursor lists `key` again. A cursor cannot represent every position, so
    /// it may stand before the last keys.
    boolean isAhead(Key key, NamespaceSource namespaces) {
        ScanCursor now = cursor();
        return GroupPlan.homeOf(key, namespaces.current(), partitions) == partitions.ofSlot(now.slot())
                && Long.compareUnsigned(key.hash(), now.hash()) >= 0;
    }

    /// Number of pages requested so far.
    int looks() {
        return looks;
    }

    /// Skips the rest of the current partition.
    void skipPartition() {
        slot = partitions.firstSlotOf(partitions.ofSlot(slot)) + partitions.slotsPer();
        hash = 0;
    }

    /// Continues until no more keys are wanted.
    void goOn() {
        int wanted = visitor.wanted();
        List<Integer> chosen = wanted > 0 ? choose(wanted) : List.of();
        if (chosen.isEmpty()) {
            visitor.stopped();
            return;
        }
        slot = partitions.firstSlotOf(chosen.getFirst());
        Outcome[] pages = new Outcome[chosen.size()];
        int[] waiting = {pages.length};
        looks += pages.length;
        for (int i = 0; i < pages.length; i++) {
            int index = i;
            call.submit(new ClientOperation.List(chosen.get(i), i == 0 ? hash : 0, wanted, database), outcome -> {
                pages[index] = outcome;
                waiting[0]--;
                if (waiting[0] == 0) {
                    show(chosen, Arrays.asList(pages));
                }
            });
        }
    }

    /// The partitions to ask next; none at the end.
    private List<Integer> choose(int wanted) {
        long atOnce = looksAtOne ? 1 : Math.clamp(wanted * (long) looks / Math.max(1, shown), 1, AT_ONCE_MAX);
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

    /// If one of several requests failed, it is repeated alone: the reason may have been their number.
    private void show(List<Integer> chosen, List<Outcome> pages) {
        looksAtOne = false;
        for (int i = 0; i < pages.size(); i++) {
            if (i > 0) {
                slot = partitions.firstSlotOf(chosen.get(i));
            }
            if (!(pages.get(i) instanceof Outcome.Listed(var keys, var nextHash, var last))) {
                looksAtOne = true;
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
            if (!last || visitor.wanted() == 0) {
                break;
            }
        }
        goOn();
    }
}
