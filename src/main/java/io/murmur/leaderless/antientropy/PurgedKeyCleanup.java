package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The phase of an exchange that removes stale keys from a node that lost data. Such a node may hold old values of
/// keys that were later deleted and purged. The other replicas have no tombstone left that would supersede these
/// values.
///
/// Steps:
/// 1. Compare the Merkle tree segments of some partitions.
/// 2. List this node's keys and the peer's keys in some of the differing segments.
/// 3. For each local key that differs, read the local object, and then the peer's object with the peer's clock.
/// 4. Merge the peer's object if it supersedes a local sibling. Remove the siblings that enough peers know to be
///    purged.
/// 5. Continue with the next segments, and then with the next partitions.
///
/// If a peer's clock covers an event, and the peer's object neither holds nor supersedes it, then the event was
/// either purged or lost on that peer. It was certainly purged if this is true on enough peers that together they
/// hold every acknowledged write.
///
/// The merge in step 4 is needed for a peer that has not purged the key yet. [ClockCatchUp] does not request that
/// peer's object once another peer, which has purged the key, has reported that none of its events is live.
final class PurgedKeyCleanup implements ExchangePhase {

    /// The number of partitions compared at once. It is small enough that their segments always fit into a plain
    /// list.
    private static final int PARTITIONS_AT_ONCE = 16;

    private static final int SEGMENTS_AT_ONCE = 32;

    private enum Phase {
        COMPARING,
        LISTING_OWN,
        LISTING_PEERS,
        /// Reading the local object of a key.
        SHOWING_OWN,
        /// Reading the peer's object of the same key.
        SHOWING_PEERS,
        DROPPING,
        DONE
    }

    private final Context context;
    private final SortedSet<Integer> partitions;
    private final ClusterState cluster;
    private final ArrayDeque<Integer> partitionsLeft;
    private final ArrayDeque<Scope.Segment> segmentsLeft = new ArrayDeque<>();
    private final ArrayDeque<ListedKey> keysLeft = new ArrayDeque<>();
    private final TreeMap<Key, ListedKey> ownKeys = new TreeMap<>();
    private List<Scope.Segment> segments = List.of();
    private Comparison comparison;
    private Phase phase = Phase.COMPARING;
    private StoredObject own = StoredObject.ABSENT;
    private FetchedObjects.@Nullable ReplicaEpochs standing;

    PurgedKeyCleanup(Context context, List<Integer> partitions, ClusterState cluster) {
        this.context = context;
        this.partitions = new TreeSet<>(partitions);
        this.cluster = cluster;
        this.partitionsLeft = new ArrayDeque<>(partitions);
        this.comparison = nextComparison();
    }

    private Comparison nextComparison() {
        List<Integer> some = new ArrayList<>();
        while (some.size() < PARTITIONS_AT_ONCE && !partitionsLeft.isEmpty()) {
            some.add(partitionsLeft.remove());
        }
        return new Comparison(context, new Scope.Segments(some), new Scope.Segments(some));
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        comparison.begin(now, out);
    }

    @Override
    public void answered(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case COMPARING -> {
                comparison.answered(reply, now, out);
                if (comparison.isTooLarge()) {
                    context.requests().fail("too many segments differ to be listed");
                } else if (comparison.isDone()) {
                    segmentsLeft.addAll(Items.segmentsOf(comparison.difference()));
                    listNext(now, out);
                }
            }
            case LISTING_OWN, LISTING_PEERS -> listed(reply, now, out);
            case SHOWING_OWN, SHOWING_PEERS -> shown(reply, now, out);
            case DROPPING, DONE -> context.requests().reject(reply);
        }
    }

    private void listNext(Now now, Outputs<ExchangeNotice> out) {
        if (segmentsLeft.isEmpty()) {
            if (partitionsLeft.isEmpty()) {
                phase = Phase.DONE;
            } else {
                phase = Phase.COMPARING;
                comparison = nextComparison();
                comparison.begin(now, out);
            }
            return;
        }
        List<Scope.Segment> some = new ArrayList<>();
        while (some.size() < SEGMENTS_AT_ONCE && !segmentsLeft.isEmpty()) {
            some.add(segmentsLeft.remove());
        }
        segments = List.copyOf(some);
        phase = Phase.LISTING_OWN;
        context.requests()
                .ask(context.self(), new SyncRequest.ListKeys(context.requests().correlation(), segments), now, out);
    }

    private void listed(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!(reply instanceof SyncReply.KeysListed(_, var keys))) {
            context.requests().reject(reply);
        } else if (phase == Phase.LISTING_OWN) {
            ownKeys.clear();
            keys.forEach(key -> ownKeys.put(key.key(), key));
            phase = Phase.LISTING_PEERS;
            context.requests()
                    .ask(
                            context.peer(),
                            new SyncRequest.ListKeys(context.requests().correlation(), segments),
                            now,
                            out);
        } else {
            // Skip the keys that have the same digest on both nodes.
            keys.forEach(key -> ownKeys.remove(key.key(), key));
            keysLeft.addAll(ownKeys.values());
            showNext(now, out);
        }
    }

    private void showNext(Now now, Outputs<ExchangeNotice> out) {
        if (keysLeft.isEmpty()) {
            listNext(now, out);
        } else {
            phase = Phase.SHOWING_OWN;
            show(keysLeft.getFirst(), true, now, out);
        }
    }

    private void show(ListedKey key, boolean self, Now now, Outputs<ExchangeNotice> out) {
        var request = new SyncRequest.ShowKey(context.requests().correlation(), key.partition(), key.key());
        context.requests().ask(self ? context.self() : context.peer(), request, now, out);
    }

    private void shown(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!(reply instanceof SyncReply.KeyShown(_, var object, var clock))) {
            context.requests().reject(reply);
        } else if (object == null || (phase == Phase.SHOWING_PEERS && !isOfReplica(clock))) {
            // A node that cannot read the object, or that may have handed it off, gives no evidence. The partition
            // therefore does not count as compared.
            partitions.remove(keysLeft.remove().partition());
            showNext(now, out);
        } else if (phase == Phase.SHOWING_OWN) {
            own = object;
            standing = FetchedObjects.ReplicaEpochs.of(clock);
            phase = Phase.SHOWING_PEERS;
            show(keysLeft.getFirst(), false, now, out);
        } else {
            ListedKey key = keysLeft.remove();
            if (standing != null && supersedesSome(object)) {
                context.stores().merge(new KeyedObject(key.partition(), key.key(), object), standing, now, out);
            }
            drop(key, PurgeRule.seenBefore(object, own, clock.clock()), now, out);
        }
    }

    private boolean isOfReplica(ReplicaClock peers) {
        return peers.epoch() == cluster.epochOf(peers.partition())
                && cluster.partitionMap().isReplica(context.peer(), peers.partition());
    }

    private boolean supersedesSome(StoredObject peers) {
        return own.siblings().stream()
                .map(Sibling::dot)
                .anyMatch(dot -> peers.context().covers(dot) && !peers.holds(dot));
    }

    private void drop(ListedKey key, List<Sibling> purged, Now now, Outputs<ExchangeNotice> out) {
        List<Dot> dropped = new ArrayList<>();
        for (Sibling sibling : purged) {
            Dot dot = sibling.dot();
            context.purgeEvidence().note(context.peer(), key.key(), dot);
            if (context.purgeEvidence().count(key.key(), dot) >= confirmationsNeeded(key.partition())) {
                dropped.add(dot);
            }
        }
        phase = Phase.DROPPING;
        if (!dropped.isEmpty()) {
            long epoch = cluster.epochOf(key.partition());
            context.stores()
                    .removePurged(
                            new FetchedObjects.PurgedEvents(key.partition(), epoch, key.key(), dropped), now, out);
        }
        advance(now, out);
    }

    /// Returns the number of peers that must know that an event was purged. A partition may have fewer replicas
    /// than others while the replication factor changes, and lost nodes do not count.
    private long confirmationsNeeded(int partition) {
        long others = cluster.replicasOf(partition).nodes().stream()
                .filter(node -> !node.equals(context.self()) && !cluster.isLost(node))
                .count();
        return Math.min(others, context.sourcesNeeded());
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        if (phase == Phase.DROPPING && context.stores().isDone()) {
            showNext(now, out);
        }
    }

    /// Returns the partitions that were completely compared with the peer.
    List<Integer> partitions() {
        return partitions.stream()
                .filter(partition -> !context.stores().isIncomplete(partition))
                .toList();
    }

    /// Returns whether enough peers have been asked, so that every key that they have purged is removed from this
    /// node.
    boolean hasAskedEnough(int partition) {
        return context.purgeEvidence().asked(partition) >= confirmationsNeeded(partition);
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }
}
