package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.List;

/// Removes stale keys during a [KeySweep]. A node that lost data, or that is about to become a replica, may hold old
/// values of keys that were later deleted and purged. The other replicas have no tombstone left that would supersede
/// these values.
///
/// If a peer's clock covers an event, and the peer's object neither holds nor supersedes it, then the event was
/// either purged or lost on that peer. It was certainly purged if this is true on enough peers that together they
/// hold every acknowledged write.
record PurgedKeyCleanup(ExchangePhase.Context context, ClusterState cluster) {

    /// Removes the local siblings that enough peers know to be purged.
    ///
    /// @param peers the peer's object, which must have been read after `local` and `peerClock`
    void check(KeyedObject peers, PartitionClock peerClock, StoredObject local, Now now, Outputs<ExchangeNotice> out) {
        List<Dot> dropped = new ArrayList<>();
        for (Sibling sibling : PurgeRule.seenBefore(peers.object(), local, peerClock)) {
            Dot dot = sibling.dot();
            context.purgeEvidence().recordWitness(context.peer(), peers.key(), dot);
            if (context.purgeEvidence().witnessCount(peers.key(), dot) >= confirmationsNeeded(peers.partition())) {
                dropped.add(dot);
            }
        }
        if (!dropped.isEmpty()) {
            long epoch = cluster.epochOf(peers.partition());
            context.stores()
                    .removePurged(
                            new FetchedObjects.PurgedEvents(peers.partition(), epoch, peers.key(), dropped), now, out);
        }
    }

    /// Returns the number of peers that must know that an event was purged. A partition may have fewer replicas
    /// than others while the replication factor changes, and lost nodes do not count.
    private long confirmationsNeeded(int partition) {
        long otherReplicas = cluster.replicasOf(partition).nodes().stream()
                .filter(node -> !node.equals(context.self()) && !cluster.isLost(node))
                .count();
        return Math.min(otherReplicas, context.sourcesNeeded());
    }

    /// Returns whether enough peers have been asked, so that every key that they have purged is removed from this
    /// node.
    boolean hasAskedEnough(int partition) {
        return context.purgeEvidence().askedPeers(partition) >= confirmationsNeeded(partition);
    }
}
