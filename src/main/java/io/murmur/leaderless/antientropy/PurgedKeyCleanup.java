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
    private static final int PARTITION_BATCH_SIZE = 16;

    private static final int SEGMENT_BATCH_SIZE = 32;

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
    private final ArrayDeque<Integer> remainingPartitions;
    private final ArrayDeque<Scope.Segment> remainingSegments = new ArrayDeque<>();
    private final ArrayDeque<ListedKey> remainingKeys = new ArrayDeque<>();
    private final TreeMap<Key, ListedKey> localKeys = new TreeMap<>();
    private List<Scope.Segment> segments = List.of();
    private Comparison comparison;
    private Phase phase = Phase.COMPARING;
    private StoredObject localObject = StoredObject.ABSENT;
    private FetchedObjects.@Nullable ReplicaEpochs localEpochs;

    PurgedKeyCleanup(Context context, List<Integer> partitions, ClusterState cluster) {
        this.context = context;
        this.partitions = new TreeSet<>(partitions);
        this.cluster = cluster;
        this.remainingPartitions = new ArrayDeque<>(partitions);
        this.comparison = nextComparison();
    }

    private Comparison nextComparison() {
        List<Integer> batch = new ArrayList<>();
        while (batch.size() < PARTITION_BATCH_SIZE && !remainingPartitions.isEmpty()) {
            batch.add(remainingPartitions.remove());
        }
        return new Comparison(context, new Scope.Segments(batch), new Scope.Segments(batch));
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        comparison.begin(now, out);
    }

    @Override
    public void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case COMPARING -> {
                comparison.onReply(reply, now, out);
                if (comparison.isTooLarge()) {
                    context.requests().fail("too many segments differ to be listed");
                } else if (comparison.isDone()) {
                    remainingSegments.addAll(Items.segmentsOf(comparison.difference()));
                    listNext(now, out);
                }
            }
            case LISTING_OWN, LISTING_PEERS -> onKeysListed(reply, now, out);
            case SHOWING_OWN, SHOWING_PEERS -> onObjectReceived(reply, now, out);
            case DROPPING, DONE -> context.requests().failOnUnexpectedReply(reply);
        }
    }

    private void listNext(Now now, Outputs<ExchangeNotice> out) {
        if (remainingSegments.isEmpty()) {
            if (remainingPartitions.isEmpty()) {
                phase = Phase.DONE;
            } else {
                phase = Phase.COMPARING;
                comparison = nextComparison();
                comparison.begin(now, out);
            }
            return;
        }
        List<Scope.Segment> batch = new ArrayList<>();
        while (batch.size() < SEGMENT_BATCH_SIZE && !remainingSegments.isEmpty()) {
            batch.add(remainingSegments.remove());
        }
        segments = List.copyOf(batch);
        phase = Phase.LISTING_OWN;
        context.requests()
                .send(
                        context.self(),
                        new SyncRequest.ListKeys(context.requests().nextCorrelation(), segments),
                        now,
                        out);
    }

    private void onKeysListed(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!(reply instanceof SyncReply.KeysListed(_, var keys))) {
            context.requests().failOnUnexpectedReply(reply);
        } else if (phase == Phase.LISTING_OWN) {
            localKeys.clear();
            keys.forEach(key -> localKeys.put(key.key(), key));
            phase = Phase.LISTING_PEERS;
            context.requests()
                    .send(
                            context.peer(),
                            new SyncRequest.ListKeys(context.requests().nextCorrelation(), segments),
                            now,
                            out);
        } else {
            // Skip the keys that have the same digest on both nodes.
            keys.forEach(key -> localKeys.remove(key.key(), key));
            remainingKeys.addAll(localKeys.values());
            readNextKey(now, out);
        }
    }

    private void readNextKey(Now now, Outputs<ExchangeNotice> out) {
        if (remainingKeys.isEmpty()) {
            listNext(now, out);
        } else {
            phase = Phase.SHOWING_OWN;
            requestObject(remainingKeys.getFirst(), true, now, out);
        }
    }

    private void requestObject(ListedKey key, boolean isLocal, Now now, Outputs<ExchangeNotice> out) {
        var request = new SyncRequest.ShowKey(context.requests().nextCorrelation(), key.partition(), key.key());
        context.requests().send(isLocal ? context.self() : context.peer(), request, now, out);
    }

    private void onObjectReceived(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (!(reply instanceof SyncReply.KeyShown(_, var object, var clock))) {
            context.requests().failOnUnexpectedReply(reply);
        } else if (object == null || (phase == Phase.SHOWING_PEERS && !isPeerCurrentReplica(clock))) {
            // A node that cannot read the object, or that may have handed it off, gives no evidence. The partition
            // therefore does not count as compared.
            partitions.remove(remainingKeys.remove().partition());
            readNextKey(now, out);
        } else if (phase == Phase.SHOWING_OWN) {
            localObject = object;
            localEpochs = FetchedObjects.ReplicaEpochs.of(clock);
            phase = Phase.SHOWING_PEERS;
            requestObject(remainingKeys.getFirst(), false, now, out);
        } else {
            ListedKey key = remainingKeys.remove();
            if (localEpochs != null && supersedesLocalSibling(object)) {
                context.stores().merge(new KeyedObject(key.partition(), key.key(), object), localEpochs, now, out);
            }
            removeConfirmedPurges(key, PurgeRule.seenBefore(object, localObject, clock.clock()), now, out);
        }
    }

    private boolean isPeerCurrentReplica(ReplicaClock peerState) {
        return peerState.epoch() == cluster.epochOf(peerState.partition())
                && cluster.partitionMap().isReplica(context.peer(), peerState.partition());
    }

    private boolean supersedesLocalSibling(StoredObject peerState) {
        return localObject.siblings().stream()
                .map(Sibling::dot)
                .anyMatch(dot -> peerState.context().covers(dot) && !peerState.holds(dot));
    }

    private void removeConfirmedPurges(ListedKey key, List<Sibling> purged, Now now, Outputs<ExchangeNotice> out) {
        List<Dot> dropped = new ArrayList<>();
        for (Sibling sibling : purged) {
            Dot dot = sibling.dot();
            context.purgeEvidence().recordWitness(context.peer(), key.key(), dot);
            if (context.purgeEvidence().witnessCount(key.key(), dot) >= confirmationsNeeded(key.partition())) {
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
        long otherReplicas = cluster.replicasOf(partition).nodes().stream()
                .filter(node -> !node.equals(context.self()) && !cluster.isLost(node))
                .count();
        return Math.min(otherReplicas, context.sourcesNeeded());
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        if (phase == Phase.DROPPING && context.stores().isDone()) {
            readNextKey(now, out);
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
        return context.purgeEvidence().askedPeers(partition) >= confirmationsNeeded(partition);
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }
}
