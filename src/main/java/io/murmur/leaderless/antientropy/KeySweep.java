package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The phase that visits each key in which this node and its peer differ, once. Its work is bounded by the number of
/// keys, however fast clients write. It follows a [ClockCatchUp], and has two uses:
///
/// - It completes the partitions in which clients write too fast for that phase to finish. These partitions are
///   called *outrun* ([Lag]).
/// - It runs the [PurgedKeyCleanup].
///
/// Steps:
/// 1. Find the next batch of [DifferingKeys].
/// 2. Read the local objects, and then the peer's objects with the peer's clock, page by page.
/// 3. Merge each object that brings something new, and remove purged siblings.
/// 4. In the outrun partitions, fetch the differing heads of large collections once more. A head that deletes its rows
///    supersedes them without changing them, so it must be read after them.
/// 5. Check that the peer is still a replica, and adopt the clocks of the outrun partitions.
///
/// An adopted clock was read before step 1. Each of its events was thus live or superseded in the object that the peer
/// held when its key was visited, and that object is now stored here.
final class KeySweep implements ExchangePhase {
    private static final int KEYS_PER_REQUEST_MAX = 4_096;

    /// The factor by which the pages of a sweep are larger than other pages. A sweep runs under heavy client load,
    /// where queued requests delay each round trip.
    private static final int PAGE_FACTOR = 8;

    /// A partition that the [ClockCatchUp] has not completed.
    ///
    /// @param peer the peer's state before the sweep
    /// @param known the events that need not be fetched
    /// @param toAdopt the events of `peer` that the local clock lacked
    record Outrun(ReplicaClock peer, PartitionClock known, PartitionClock toAdopt) {}

    private enum Phase {
        LISTING,
        SHOWING_OWN,
        WAITING_FOR_BUDGET,
        SHOWING_PEERS,
        STORING,
        /// Reading the peer's clocks again.
        CONFIRMING,
        ADOPTING,
        DONE
    }

    private final Context context;
    private final ClusterState cluster;
    private final SortedSet<Integer> partitions;
    private final SortedMap<Integer, Outrun> outrun;
    private final @Nullable PurgedKeyCleanup cleanup;
    private DifferingKeys differingKeys;
    private boolean revisitsHeads;
    private final Adoptions adoptions;
    private Phase phase = Phase.LISTING;

    /// The partition of the current batch.
    private int partition;
    /// The keys of the batch whose local objects have not been read. Rows of one collection are adjacent.
    private final ArrayDeque<Key> unreadKeys = new ArrayDeque<>();
    /// The local objects for which the peer's objects are read next.
    private final ArrayDeque<KeyedObject> localObjects = new ArrayDeque<>();

    private FetchedObjects.ReplicaEpochs localEpochs = new FetchedObjects.ReplicaEpochs(0, 0);
    private long visitedKeys;

    /// @param cleanup null if this node cannot hold purged keys, or removes them later
    KeySweep(Context context, ClockCatchUp before, @Nullable PurgedKeyCleanup cleanup, ClusterState cluster) {
        this.context = context;
        this.cluster = cluster;
        this.cleanup = cleanup;
        this.outrun = before.outrun();
        this.partitions = new TreeSet<>(before.caughtUp());
        this.partitions.addAll(outrun.keySet());
        this.differingKeys = new DifferingKeys(context, partitions);
        this.adoptions = new Adoptions(context.stores());
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        proceed(now, out);
    }

    @Override
    public void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case LISTING -> {
                DifferingKeys.Batch batch = differingKeys.onReply(reply, now, out);
                if (batch != null) {
                    onBatch(batch);
                    proceed(now, out);
                }
            }
            case SHOWING_OWN, SHOWING_PEERS -> onShown(reply, now, out);
            case CONFIRMING -> onConfirmed(reply, now, out);
            case WAITING_FOR_BUDGET, STORING, ADOPTING, DONE ->
                context.requests().failOnUnexpectedReply(reply);
        }
    }

    private void onBatch(DifferingKeys.Batch batch) {
        partition = batch.partition();
        List<Key> keys = new ArrayList<>(batch.held());
        if (revisitsHeads) {
            keys.removeIf(Key::isElementRow);
        } else if (outrun.containsKey(partition)) {
            keys.addAll(batch.lacking());
        }
        keys.sort(Comparator.comparing(Key::owner));
        unreadKeys.addAll(keys);
    }

    /// Sends the next request.
    private void proceed(Now now, Outputs<ExchangeNotice> out) {
        if (!partitions.contains(partition)) {
            unreadKeys.clear();
            localObjects.clear();
        }
        // Only outrun partitions are rate limited. A cleanup alone fetches little, and it should end soon, because
        // its partition tolerates one failure less until then.
        boolean isPaced = outrun.containsKey(partition);
        if (!localObjects.isEmpty() && isPaced && !context.budget().mayProceed(now)) {
            phase = Phase.WAITING_FOR_BUDGET;
        } else if (!localObjects.isEmpty()) {
            phase = Phase.SHOWING_PEERS;
            int bytes = context.budget().begin(pageBytes(), now);
            show(context.peer(), localObjects.stream().map(KeyedObject::key).toList(), bytes, now, out);
        } else if (!unreadKeys.isEmpty()) {
            phase = Phase.SHOWING_OWN;
            show(context.self(), unreadKeys, pageBytes(), now, out);
        } else if (differingKeys.hasNext()) {
            phase = Phase.LISTING;
            differingKeys.requestNext(now, out);
        } else if (!outrun.isEmpty()
                && !revisitsHeads
                && context.settings().safeguards().has(Safeguard.SWEEP_HEADS_LAST)) {
            revisitsHeads = true;
            differingKeys = new DifferingKeys(context, outrun.keySet());
            proceed(now, out);
        } else if (!outrun.isEmpty()) {
            phase = Phase.CONFIRMING;
            var request =
                    new SyncRequest.ShowClocks(context.requests().nextCorrelation(), List.copyOf(outrun.keySet()));
            context.requests().send(context.peer(), request, now, out);
        } else {
            phase = Phase.DONE;
        }
    }

    private int pageBytes() {
        ExchangeSettings settings = context.settings();
        return Math.min(PAGE_FACTOR * settings.pageBytes(), settings.pageBytes() + settings.hotBytesMax());
    }

    private void show(NodeId node, Collection<Key> keys, int bytesMax, Now now, Outputs<ExchangeNotice> out) {
        List<Key> first = new ArrayList<>();
        int keyBytes = 0;
        for (Key key : keys) {
            if (first.size() == KEYS_PER_REQUEST_MAX || keyBytes > bytesMax) {
                break;
            }
            first.add(key);
            keyBytes += key.length();
        }
        long correlation = context.requests().nextCorrelation();
        SyncRequest request = context.settings().sweep().showsKeys()
                ? new SyncRequest.ShowKeys(correlation, partition, first, bytesMax)
                : new SyncRequest.ShowKey(correlation, partition, first.getFirst());
        context.requests().send(node, request, now, out);
    }

    private void onShown(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        boolean isLocal = phase == Phase.SHOWING_OWN;
        int requested = isLocal ? unreadKeys.size() : localObjects.size();
        switch (reply) {
            case SyncReply.KeysShown shown
            when !shown.objects().isEmpty() && shown.objects().size() <= requested -> onObjects(shown, now, out);
            case SyncReply.KeyShown(var correlation, var object, var clock)
            when object != null ->
                onObjects(new SyncReply.KeysShown(correlation, List.of(object), List.of(), false, clock), now, out);
            // A node that cannot read an object gives no evidence, so the partition does not count as compared.
            case SyncReply.KeyShown _ -> skipPartition(now, out);
            case SyncReply.Declined(_, var reason) when reason == Refusal.ROTTEN -> skipPartition(now, out);
            case SyncReply _ -> context.requests().failOnUnexpectedReply(reply);
        }
    }

    private void skipPartition(Now now, Outputs<ExchangeNotice> out) {
        partitions.remove(partition);
        proceed(now, out);
    }

    private void onObjects(SyncReply.KeysShown shown, Now now, Outputs<ExchangeNotice> out) {
        if (phase == Phase.SHOWING_OWN) {
            localEpochs = FetchedObjects.ReplicaEpochs.of(shown.clock());
            shown.objects()
                    .forEach(object -> localObjects.add(new KeyedObject(partition, unreadKeys.remove(), object)));
            localObjects.removeIf(local -> revisitsHeads && !local.object().hasRows());
            proceed(now, out);
        } else if (!isPeerCurrentReplica(shown.clock()) || lacksRows(shown)) {
            skipPartition(now, out);
        } else {
            store(shown, now, out);
            phase = Phase.STORING;
            advance(now, out);
        }
    }

    /// Returns whether the peer is a replica in the partition's current epoch. A former replica may have handed off
    /// its rows.
    private boolean isPeerCurrentReplica(ReplicaClock peerState) {
        return peerState.epoch() == cluster.epochOf(peerState.partition())
                && cluster.partitionMap().isReplica(context.peer(), peerState.partition());
    }

    /// Returns whether the peer's clock covers events whose rows it has lost, so that it must not be adopted.
    private boolean lacksRows(SyncReply.KeysShown shown) {
        return shown.hasLostRows()
                && outrun.containsKey(partition)
                && context.settings().safeguards().has(Safeguard.SKIP_UNREADABLE_EVENTS);
    }

    private void store(SyncReply.KeysShown shown, Now now, Outputs<ExchangeNotice> out) {
        // Group the objects to merge. The rows of a large collection are merged together with its head, and every
        // other object is merged alone.
        TreeMap<Key, List<KeyedObject>> collections = new TreeMap<>();
        shown.heads().forEach(head -> collections.put(head.key(), new ArrayList<>(List.of(head))));
        List<List<KeyedObject>> groups = new ArrayList<>();
        List<KeyedObject> compared = new ArrayList<>();
        List<StoredObject> local = new ArrayList<>();
        for (StoredObject object : shown.objects()) {
            local.add(localObjects.getFirst().object());
            var peers = new KeyedObject(partition, localObjects.remove().key(), object);
            compared.add(peers);
            if (bringsNews(object, local.getLast())) {
                List<KeyedObject> group =
                        peers.key().isElementRow() ? collections.get(peers.key().owner()) : null;
                if (group == null) {
                    groups.add(List.of(peers));
                } else {
                    group.add(peers);
                }
            }
        }
        collections.values().stream().filter(group -> group.size() > 1).forEach(groups::add);
        groups.forEach(group -> context.stores().merge(group, VersionVector.EMPTY, localEpochs, now, out));
        for (int i = 0; cleanup != null && i < compared.size(); i++) {
            cleanup.check(compared.get(i), shown.clock().clock(), local.get(i), now, out);
        }
        account(compared, out);
    }

    /// Returns whether the peer's object must be merged. An object that supersedes a local sibling must be merged
    /// even if the local clock covers all its events. This node may have adopted those events from another peer,
    /// which had already purged the key.
    private boolean bringsNews(StoredObject peers, StoredObject local) {
        Outrun unfinished = outrun.get(partition);
        return local.siblings().stream()
                        .map(Sibling::dot)
                        .anyMatch(dot -> peers.context().covers(dot) && !peers.holds(dot))
                || (unfinished != null
                        && context.settings().safeguards().has(Safeguard.FETCH_BEFORE_SWEEP_ADOPTS)
                        && peers.siblings().stream()
                                .anyMatch(sibling -> !unfinished.known().covers(sibling.dot())));
    }

    private void account(List<KeyedObject> fetched, Outputs<ExchangeNotice> out) {
        long bytes = fetched.stream()
                .mapToLong(keyed -> keyed.object().encodedBytes())
                .sum();
        visitedKeys += fetched.size();
        context.budget().spend(bytes);
        if (outrun.containsKey(partition)) {
            out.publish(new ExchangeNotice.Fetched(context.peer(), fetched.size(), bytes, true));
        }
    }

    /// Adopts the clocks of the outrun partitions in which the peer is still a replica. The key lists do not show
    /// whether the peer was a replica when it sent them. But epochs only grow, so a peer that is still a replica
    /// was one during the whole sweep.
    private void onConfirmed(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!(reply instanceof SyncReply.ClocksShown(_, var clocks))) {
            context.requests().failOnUnexpectedReply(reply);
            return;
        }
        boolean needsReplica = context.settings().safeguards().has(Safeguard.FETCH_FROM_REPLICAS);
        outrun.forEach((swept, unfinished) -> {
            boolean isConfirmed = clocks.stream()
                    .anyMatch(peer -> peer.partition() == swept
                            && (isPeerCurrentReplica(peer) || !needsReplica)
                            && peer.clock().coversAll(unfinished.peer().clock()));
            if (isConfirmed && partitions.contains(swept)) {
                adoptions.add(swept, unfinished.peer().epoch(), unfinished.toAdopt());
            } else {
                partitions.remove(swept);
            }
        });
        phase = Phase.ADOPTING;
        advance(now, out);
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case WAITING_FOR_BUDGET -> proceed(now, out);
            case STORING -> {
                if (context.stores().isDone()) {
                    context.budget().end(now);
                    proceed(now, out);
                }
            }
            case ADOPTING -> {
                if (adoptions.drain(now, out) && context.stores().isDone()) {
                    phase = Phase.DONE;
                }
            }
            case LISTING, SHOWING_OWN, SHOWING_PEERS, CONFIRMING, DONE -> {}
        }
    }

    /// Returns the partitions that were completely compared with the peer.
    List<Integer> partitions() {
        return partitions.stream()
                .filter(swept -> !context.stores().isIncomplete(swept))
                .toList();
    }

    /// Returns the clock that was adopted in one of the [#partitions], or an empty clock if it was not outrun.
    PartitionClock adopted(int swept) {
        Outrun unfinished = outrun.get(swept);
        return unfinished == null ? new PartitionClock() : unfinished.peer().clock();
    }

    /// Returns the number of differing keys that have been fetched so far.
    long visitedKeys() {
        return visitedKeys;
    }

    /// Returns whether the rate limit or a pause for clients delays the next page.
    boolean waitsForBudget() {
        return phase == Phase.WAITING_FOR_BUDGET;
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }
}
