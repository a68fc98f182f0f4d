package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/// The phase of an exchange that uses Merkle trees to find and fetch objects whose difference the clocks do not
/// explain.
///
/// Steps:
/// 1. Compare the segments of the trees.
/// 2. Compare the keys of some differing segments.
/// 3. Wait, and compare these keys again, because some objects may only have been in flight.
/// 4. Fetch and store the objects that still differ, page by page.
/// 5. Continue with the next segments.
///
/// If a difference is too large to be found at once, the number of compared segments is halved.
final class KeyCatchUp implements ExchangePhase {

    /// Number of objects requested at a time.
    private static final int ITEMS_PER_PAGE = 1024;

    private enum Phase {
        COMPARING_SEGMENTS,
        COMPARING_KEYS,
        SETTLING,
        COMPARING_AGAIN,
        WAITING_FOR_BUDGET,
        FETCHING,
        STORING,
        DONE
    }

    private final Context context;
    private final SortedMap<Integer, FetchedObjects.ReplicaEpochs> replicaEpochs;
    private List<Integer> partitions;
    private final List<Scope.Segment> remainingSegments = new ArrayList<>();
    private List<Scope.Segment> segments = List.of();
    private int segmentsMax;
    private Phase phase = Phase.COMPARING_SEGMENTS;
    private Comparison comparison;
    private long settleDeadlineNanos;
    private final TreeSet<Long> wantedItems = new TreeSet<>();
    private long[] firstDifference = new long[0];
    private boolean isInSync = true;

    /// @param replicaEpochs the state of this node's replicas in the partitions to compare
    KeyCatchUp(Context context, SortedMap<Integer, FetchedObjects.ReplicaEpochs> replicaEpochs) {
        this.context = context;
        this.replicaEpochs = replicaEpochs;
        this.partitions = List.copyOf(replicaEpochs.keySet());
        this.segmentsMax = context.settings().segmentsMax();
        this.comparison = new Comparison(context, new Scope.Segments(partitions), new Scope.Segments(partitions));
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        comparison.begin(now, out);
    }

    @Override
    public void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case COMPARING_SEGMENTS, COMPARING_KEYS, COMPARING_AGAIN -> {
                comparison.onReply(reply, now, out);
                if (comparison.isDone()) {
                    onComparisonDone(now, out);
                }
            }
            case FETCHING -> onObjectsReceived(reply, now, out);
            case SETTLING, WAITING_FOR_BUDGET, STORING, DONE ->
                context.requests().failOnUnexpectedReply(reply);
        }
    }

    private void onComparisonDone(Now now, Outputs<ExchangeNotice> out) {
        ItemList difference = comparison.difference();
        if (comparison.isTooLarge()) {
            halveScope(now, out);
        } else if (phase == Phase.COMPARING_SEGMENTS) {
            remainingSegments.addAll(Items.segmentsOf(difference));
            remainingSegments.removeIf(segment -> !replicaEpochs.containsKey(segment.partition()));
            compareNext(now, out);
        } else if (phase == Phase.COMPARING_KEYS) {
            firstDifference = difference.sorted();
            settleDeadlineNanos = now.nanosAfterMillis(context.settings().settleMillis());
            phase = Phase.SETTLING;
        } else {
            selectItemsToFetch(difference);
            fetchNext(now, out);
        }
    }

    private void halveScope(Now now, Outputs<ExchangeNotice> out) {
        if (phase == Phase.COMPARING_SEGMENTS && partitions.size() > 1) {
            partitions = partitions.subList(0, partitions.size() / 2);
            Scope smallerScope = new Scope.Segments(partitions);
            comparison = new Comparison(context, smallerScope, smallerScope);
            comparison.begin(now, out);
        } else if (phase != Phase.COMPARING_SEGMENTS && segments.size() > 1) {
            segmentsMax = segments.size() / 2;
            remainingSegments.addAll(0, segments);
            compareNext(now, out);
        } else {
            context.requests().fail("one segment has too many differences to compare at once");
        }
    }

    private void compareNext(Now now, Outputs<ExchangeNotice> out) {
        if (remainingSegments.isEmpty()) {
            phase = Phase.DONE;
            return;
        }
        List<Scope.Segment> next = remainingSegments.subList(0, Math.min(segmentsMax, remainingSegments.size()));
        segments = List.copyOf(next);
        next.clear();
        compareKeys(Phase.COMPARING_KEYS, now, out);
    }

    private void compareKeys(Phase nextPhase, Now now, Outputs<ExchangeNotice> out) {
        phase = nextPhase;
        comparison = new Comparison(context, new Scope.Keys(segments), new Scope.Keys(segments));
        comparison.begin(now, out);
    }

    private void selectItemsToFetch(ItemList difference) {
        long[] localItems = comparison.localItems().sorted();
        for (int i = 0; i < difference.size(); i++) {
            long item = difference.get(i);
            // Only an item that differed in both comparisons counts. It is fetched if it is the peer's item.
            if (Arrays.binarySearch(firstDifference, item) >= 0) {
                isInSync = false;
                if (Arrays.binarySearch(localItems, item) < 0) {
                    wantedItems.add(item);
                }
            }
        }
    }

    private void fetchNext(Now now, Outputs<ExchangeNotice> out) {
        if (wantedItems.isEmpty()) {
            compareNext(now, out);
        } else if (!context.budget().mayProceed(now)) {
            phase = Phase.WAITING_FOR_BUDGET;
        } else {
            phase = Phase.FETCHING;
            ItemList page = new ItemList();
            wantedItems.stream().limit(ITEMS_PER_PAGE).forEach(page::add);
            var request = new SyncRequest.SendObjects(
                    context.requests().nextCorrelation(),
                    segments,
                    page,
                    context.budget().begin(context.settings().pageBytes(), now));
            context.requests().send(context.peer(), request, now, out);
        }
    }

    private void onObjectsReceived(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!(reply instanceof SyncReply.ObjectsSent(_, var objects, var complete))) {
            context.requests().failOnUnexpectedReply(reply);
            return;
        }
        long bytes = 0;
        int previousWantedCount = wantedItems.size();
        for (KeyedObject object : objects) {
            FetchedObjects.ReplicaEpochs epochs = replicaEpochs.get(object.partition());
            if (epochs == null) {
                context.requests().fail("the peer sent an object of another partition");
                return;
            }
            if (!object.object().isKnown()) {
                skipOmittedObject();
                continue;
            }
            bytes += object.object().encodedBytes();
            wantedItems.remove(MerkleTree.itemOf(object.key().hash(), ObjectDigest.contentOf(object.object())));
            Spooler spooler = context.spooler();
            if (spooler == null || !spooler.isNewPart(object)) {
                context.stores()
                        .merge(object, context.hasLostNoData() ? epochs : epochs.withOutdatedPurgeEpoch(), now, out);
            }
        }
        context.budget().spend(bytes);
        if (!objects.isEmpty()) {
            out.publish(new ExchangeNotice.Fetched(context.peer(), objects.size(), bytes, false));
        }
        // If the peer did not send a requested object, the object has changed in the meantime, and its new version
        // has another digest. This phase requests neither version again.
        if (complete) {
            dropRestOfPage(previousWantedCount);
        } else if (wantedItems.size() == previousWantedCount) {
            wantedItems.clear();
        }
        phase = Phase.STORING;
        advance(now, out);
    }

    /// Gives up an object that did not fit into the page and was not fetched in pieces. If it stayed wanted, it would
    /// end every further page, and hide the keys after it.
    private void skipOmittedObject() {
        LargeObject omitted = context.requests().omitted();
        if (omitted != null) {
            wantedItems.remove(MerkleTree.itemOf(omitted.key().hash(), omitted.digest()));
        }
    }

    private void dropRestOfPage(int previousWantedCount) {
        int page = Math.min(ITEMS_PER_PAGE, previousWantedCount);
        // The received items are already removed. The other items of the page are the first in the set.
        for (int remaining = page - (previousWantedCount - wantedItems.size()); remaining > 0; remaining--) {
            wantedItems.removeFirst();
        }
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case SETTLING -> {
                if (now.hasReached(settleDeadlineNanos)) {
                    compareKeys(Phase.COMPARING_AGAIN, now, out);
                }
            }
            case WAITING_FOR_BUDGET -> fetchNext(now, out);
            case STORING -> {
                if (context.stores().isDone()) {
                    context.budget().end(now);
                    fetchNext(now, out);
                }
            }
            case COMPARING_SEGMENTS, COMPARING_KEYS, COMPARING_AGAIN, FETCHING, DONE -> {}
        }
    }

    /// Returns the partitions that were compared.
    Collection<Integer> partitions() {
        return partitions;
    }

    /// Returns whether the only differences were writes in flight.
    boolean isInSync() {
        return isInSync;
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }
}
