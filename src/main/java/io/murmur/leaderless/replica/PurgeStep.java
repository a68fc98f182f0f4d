package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides the requests that purge deleted keys: the vote of this replica, and the purge that follows when all
/// replicas have voted for it. [PurgeRule] explains the conditions. This class also votes on void events, and removes
/// rows after a handoff or an anti-entropy exchange.
final class PurgeStep {

    private static final long SEQUENCE_MASK = OperationId.firstSequenceAt(1) - 1;

    private final BatchDraft draft;
    private final LargeCollections collections;
    private final NamespaceSource namespaces;
    private final ClusterState cluster;
    private final ReplicaLimits limits;
    private final Safeguards safeguards;

    PurgeStep(
            BatchDraft draft,
            LargeCollections collections,
            NamespaceSource namespaces,
            ClusterState cluster,
            ReplicaLimits limits,
            Safeguards safeguards) {
        this.cluster = cluster;
        this.limits = limits;
        this.draft = draft;
        this.collections = collections;
        this.namespaces = namespaces;
        this.safeguards = safeguards;
    }

    /// Votes on the purge of a key. If the namespace does not sync its writes, a vote in favour forces a sync first.
    void vote(ReplicaDraft replica, Loaded loaded, ReplicaRequest.PurgeVote request, Now now) {
        StoredObject current = draft.objectOf(request.key(), loaded);
        boolean agrees = hasDigest(current, request.digest())
                && mayPurge(current, replica, now)
                && !collections.mustStay(request.routing().partition(), request.key(), current);
        if (agrees && needsSync(request.key())) {
            forceSync(replica);
        }
        draft.replyAfterDurable(
                loaded.from(),
                new ReplicaReply.PurgeVoted(
                        request.routing().correlation(),
                        agrees,
                        incarnationsOf(request.routing().partition())));
        if (!agrees
                && hasDigest(current, request.digest())
                && PurgeRule.isDeletedOrExpired(current, now.wallMillis())) {
            reportMissingEvents(
                    replica, PurgeRule.writersWithGaps(current, replica.state().clock()));
        }
    }

    /// Votes on each loaded key of a batch, by the same rules as [#vote].
    ///
    /// @param usesFloors whether all fallback nodes can keep a [PurgeFloor]
    void voteOnBatch(
            ReplicaDraft replica, Loaded loaded, ReplicaRequest.PurgeBatchVote request, boolean usesFloors, Now now) {
        List<KeyVote> votes = new ArrayList<>(loaded.objects().size());
        List<VersionVector> contexts = new ArrayList<>(loaded.objects().size());
        Set<ActorId> writersWithGaps = new LinkedHashSet<>();
        boolean needsSync = false;
        for (StoredObject stored : loaded.objects()) {
            DeletedKey key = request.keys().get(votes.size());
            StoredObject current = draft.objectOf(key.key(), stored);
            contexts.add(current.context());
            if (!PurgeRule.isDeletedOrExpired(current, now.wallMillis())) {
                // An object that has not expired here yet may have expired by the clock of the scan.
                votes.add(hasDigest(current, key.digest()) ? KeyVote.NOT_YET : KeyVote.OBSOLETE);
            } else if (!hasDigest(current, key.digest())
                    || collections.mustStay(request.routing().partition(), key.key(), current)) {
                votes.add(KeyVote.NOT_YET);
            } else if (mayPurge(current, replica, now)) {
                votes.add(KeyVote.AGREES);
                needsSync = needsSync || needsSync(key.key());
            } else {
                votes.add(KeyVote.NOT_YET);
                writersWithGaps.addAll(
                        PurgeRule.writersWithGaps(current, replica.state().clock()));
            }
        }
        if (needsSync) {
            forceSync(replica);
        }
        long incarnations = incarnationsOf(request.routing().partition());
        draft.replyAfterDurable(
                loaded.from(),
                new ReplicaReply.PurgeBatchVoted(
                        request.routing().correlation(),
                        votes,
                        incarnations,
                        usesFloors && loaded.from().equals(cluster.self()) ? contexts : List.of()));
        reportMissingEvents(replica, writersWithGaps);
    }

    /// Raises the [PurgeFloor], and votes like [#voteAsFallback]. During an outage, the node does not vote.
    void voteWithFloor(ReplicaDraft replica, Loaded loaded, ReplicaRequest.FallbackVote request) {
        int partition = request.routing().partition();
        if (PurgeFloor.isOutage(cluster, partition)) {
            draft.refuse(loaded, Refusal.BEHIND);
            return;
        }
        if (!replica.purgeFloor().coversAll(request.history())
                && safeguards.has(Safeguard.FALLBACK_KEEPS_PURGE_FLOOR)) {
            draft.record(new Recorded(replica.raisePurgeFloor(request.history()), null, true));
        }
        voteAsFallback(replica, loaded, request.keys(), loaded.objects());
    }

    /// Votes on a purge when this node is not a replica. The node agrees for each key that it does not hold.
    void voteAsFallback(ReplicaDraft replica, Loaded loaded, List<DeletedKey> keys, List<StoredObject> objects) {
        List<KeyVote> votes = new ArrayList<>(objects.size());
        boolean needsSync = false;
        for (StoredObject stored : objects) {
            Key key = keys.get(votes.size()).key();
            votes.add(draft.objectOf(key, stored).isKnown() ? KeyVote.NOT_YET : KeyVote.AGREES);
            // A power failure must not bring back a key that was handed off.
            needsSync |= replica.purgeEpoch() > 0 && needsSync(key);
        }
        if (needsSync) {
            forceSync(replica);
        }
        long correlation = loaded.request().routing().correlation();
        draft.replyAfterDurable(
                loaded.from(),
                loaded.request() instanceof ReplicaRequest.PurgeVote
                        ? new ReplicaReply.PurgeVoted(correlation, votes.contains(KeyVote.AGREES), ClusterState.UNKNOWN)
                        : new ReplicaReply.PurgeBatchVoted(correlation, votes, ClusterState.UNKNOWN));
    }

    /// Returns the digest that all votes of a round must share. It also names the linked clusters. Otherwise one region
    /// could purge a delete while another hands the deleted value to a new region.
    private long incarnationsOf(int partition) {
        boolean isLinked = !cluster.linked().isEmpty();
        return safeguards.has(Safeguard.VOTES_OF_SAME_LINKS) || !isLinked ? cluster.incarnationDigestOf(partition) : 1;
    }

    private boolean needsSync(Key key) {
        return !namespaces.of(key).synced() && safeguards.has(Safeguard.PURGE_VOTE_IS_SYNCED);
    }

    /// Records an event that changes no state, but must be synced.
    private void forceSync(ReplicaDraft replica) {
        draft.record(new Recorded(new ReplicaEvent.Voted(replica.state().partition()), null, true));
    }

    /// Reports the missing events that block the purge. If their writer no longer exists, it is possible that no node
    /// has them. The purge then waits until they are declared void.
    private void reportMissingEvents(ReplicaDraft replica, Collection<ActorId> writers) {
        PartitionClock clock = replica.state().clock();
        for (ActorId actor : writers) {
            draft.publishAfterDurable(
                    new ReplicaNotice.EventsMissed(replica.state().partition(), actor, clock.missingOf(actor)));
        }
    }

    /// Votes on whether a range of events can be declared void, as far as this replica knows.
    ///
    /// Only the writer's own node can confirm that the writer creates no more events, because that node has changed
    /// to another incarnation. Its clock does not cover the events of the earlier incarnation, but an old copy of
    /// its data directory may still contain them. A node that is not a replica has none of these events if it holds
    /// no rows for the replicas.
    ///
    /// A replica also needs all later events of the writer, applied or void. One of them may have superseded an
    /// event in the range, and may have survived on another replica. Without it, this replica's clock would cover
    /// the superseded event while its object is older. A session that has seen the event would read that object.
    void voteVoid(ReplicaDraft replica, Loaded loaded, ReplicaRequest.VoidVote request, boolean isReplica) {
        boolean hasWriterEnded = !request.actor().hasSameIncarnationAs(replica.self())
                || !safeguards.has(Safeguard.VOID_NEEDS_ENDED_WRITER);
        boolean holdsNoCopy =
                (loaded.damage() == null && (isReplica || replica.state().tree().root() == 0))
                        || !safeguards.has(Safeguard.VOID_NEEDS_NO_COPIES);
        PartitionClock clock = draft.clockOf(replica);
        boolean hasNoEvents = PurgeRule.hasNoEventsInRange(clock, request.actor(), request.from(), request.to());
        boolean hasLaterEvents = clock.missingOf(request.actor()).max() <= request.to()
                || !safeguards.has(Safeguard.VOID_NEEDS_LATER_EVENTS);
        boolean agrees = hasWriterEnded && holdsNoCopy && (!isReplica || (hasNoEvents && hasLaterEvents));
        int partition = request.routing().partition();
        draft.replyAfterDurable(
                loaded.from(),
                new ReplicaReply.PurgeVoted(request.routing().correlation(), agrees, incarnationsOf(partition)));
    }

    private boolean mayPurge(StoredObject current, ReplicaDraft replica, Now now) {
        PartitionClock clock = replica.state().clock();
        boolean meetsPurgeRule = safeguards.has(Safeguard.PURGE_VOTE_WITHOUT_GAPS)
                ? PurgeRule.mayPurge(current, clock, now.wallMillis())
                : PurgeRule.isDeletedOrExpired(current, now.wallMillis());
        // If a delete's timestamp is too far ahead for the hybrid clock to adopt, the purge must wait.
        return meetsPurgeRule && hybridTimeAfterPurge(current, replica, now) >= latestTimestamp(current);
    }

    /// Returns the replica's hybrid time after the purge. Later writes must have a greater timestamp than the purged
    /// deletes, which may still exist on another replica. Under last-writer-wins, those deletes would otherwise
    /// hide the new value. The limit for adopting a timestamp uses the cluster's time, so that one replica with a
    /// slow clock does not delay all purges.
    private long hybridTimeAfterPurge(StoredObject purged, ReplicaDraft replica, Now now) {
        return HybridTime.observe(
                replica.hybridTime(), latestTimestamp(purged), now.wallMillis(), limits.clockGuardMillis());
    }

    private static long latestTimestamp(StoredObject object) {
        return object.siblings().stream().mapToLong(Sibling::hybridTime).max().orElse(0);
    }

    private static boolean hasDigest(StoredObject current, long digest) {
        return current.isKnown() && ObjectDigest.contentOf(current) == digest;
    }

    /// Purges a key.
    ///
    /// @param refusalToCreate why this node may not create events at the moment, or null if it may
    void purge(
            ReplicaDraft replica,
            Loaded loaded,
            ReplicaRequest.Purge request,
            @Nullable Refusal refusalToCreate,
            Now now) {
        var key = new DeletedKey(request.key(), request.digest());
        purgeAll(replica, loaded, List.of(key), List.of(loaded.object()), refusalToCreate, now);
    }

    /// Purges each loaded key of a batch, by the same rules as [#purge].
    void purgeBatch(
            ReplicaDraft replica,
            Loaded loaded,
            ReplicaRequest.PurgeBatch request,
            @Nullable Refusal refusalToCreate,
            Now now) {
        purgeAll(replica, loaded, request.keys(), loaded.objects(), refusalToCreate, now);
    }

    /// Purges keys, or first deletes their expired values.
    ///
    /// If a value has expired because of a separate expiry event, the two must not be purged as they are. A replica
    /// that has missed the purge could bring both back. The next event of the expiry's writer would then cover the
    /// expiry but not the value. So the replica that starts the purge first replaces both with a delete, and the
    /// replicas then vote on that delete.
    ///
    /// The same holds for an expiry event without any values. If it came back, it would apply to the additions that
    /// a replica has made after its purge.
    ///
    /// If this node may not create that delete, it purges the other keys and replies with a refusal. The initiator
    /// then tries again later.
    private void purgeAll(
            ReplicaDraft replica,
            Loaded loaded,
            List<DeletedKey> keys,
            List<StoredObject> objects,
            @Nullable Refusal refusalToCreate,
            Now now) {
        boolean isInitiator = loaded.from().equals(replica.self().node());
        // Each region has its own subscribers.
        boolean announcesExpiry = isInitiator
                || (cluster.linked().clusterOf(loaded.from()) != null
                        && cluster.self()
                                .equals(cluster.gatewayOf(replica.state().partition())));
        Refusal refusal = null;
        for (int i = 0; i < objects.size(); i++) {
            DeletedKey key = keys.get(i);
            StoredObject current = draft.objectOf(key.key(), objects.get(i));
            if (!hasDigest(current, key.digest())) {
                // A write since the vote has kept an expired value. Replicas that purge the value refuse that write
                // until they have fetched it themselves, so they are told to.
                if (current.holdsExpiredAt(now.wallMillis())) {
                    draft.markUnpushed(replica.state().partition());
                }
                continue;
            } else if (!mayPurge(current, replica, now)) {
                continue;
            }
            if (!hasSeparateExpiry(current) || !safeguards.has(Safeguard.DELETE_BEFORE_PURGE)) {
                remove(replica, key, current, now);
            } else if (isInitiator && refusalToCreate != null) {
                refusal = refusalToCreate;
                continue;
            } else if (isInitiator) {
                // Only the initiator creates the delete. The others keep the key until that delete reaches them.
                replaceWithDelete(replica, key.key(), current, now);
            }
            if (announcesExpiry && current.isAlive() && !key.key().isElementRow()) {
                draft.publishAfterDurable(new ReplicaNotice.KeyExpired(key.key()));
            }
        }
        if (refusal == null) {
            draft.replyStored(loaded, StoredObject.ABSENT);
        } else {
            draft.refuse(loaded, refusal);
        }
    }

    /// An expiry time that a count has inherited from its field is part of that count, and so is not separate.
    private static boolean hasSeparateExpiry(StoredObject object) {
        return object.hasRows()
                || object.siblings().stream().anyMatch(Sibling::isExpiry)
                || (object.isAlive()
                        && (object.hasFieldLifetimes()
                                || object.siblings().stream()
                                        .anyMatch(sibling -> sibling.isValue()
                                                && sibling.element() == null
                                                && sibling.expiry() == null)));
    }

    /// Replaces the expired values and the expiry events with a delete. The delete gets the latest timestamp of the
    /// siblings that it replaces. No client asked for it, so under last-writer-wins it must not hide a concurrent
    /// write that this replica does not know.
    private void replaceWithDelete(ReplicaDraft replica, Key key, StoredObject current, Now now) {
        Dot dot = replica.nextDot();
        replica.hybridTime(hybridTimeAfterPurge(current, replica, now));
        // No client has this operation id. It is unique because the dot is unique.
        long sequence = OperationId.firstSequenceAt(now.ownMillis()) | (dot.counter() & SEQUENCE_MASK);
        OperationId operation = new OperationId(dot.actor().incarnation(), sequence);
        replica.markSeen(operation);
        StoredObject after = new ObjectMerge(safeguards)
                .write(current, current.past(), new Sibling(dot, latestTimestamp(current), operation, null));
        List<Dot> applied = new ArrayList<>(List.of(dot));
        current.siblings().forEach(sibling -> applied.add(sibling.dot()));
        RowChange row = new RowChange(replica.state().partition(), key, current, after);
        boolean synced = namespaces.of(key).synced();
        draft.recordChange(row, applied, replica.hybridTime(), List.of(operation), synced);
        draft.notifyIfPurgeable(row);
    }

    private void remove(ReplicaDraft replica, DeletedKey key, StoredObject current, Now now) {
        int partition = replica.state().partition();
        replica.recordPurge(hybridTimeAfterPurge(current, replica, now));
        RowChange row = new RowChange(partition, key.key(), current, StoredObject.ABSENT);
        draft.record(new Recorded(
                new ReplicaEvent.Purged(partition, key.key().hash(), key.digest(), replica.hybridTime(), row.count()),
                row,
                namespaces.of(key.key()).synced()));
    }

    /// Drops a key that this node has handed off to the replicas, unless its object has changed in the meantime.
    ///
    /// @param usesMarks whether the journal may record that the clock now covers rows that are gone
    void release(ReplicaDraft replica, Loaded loaded, ReplicaRequest.Release request, boolean usesMarks, Now now) {
        StoredObject current = draft.objectOf(request.key(), loaded);
        if (hasDigest(current, request.digest()) && !collections.needsHead(replica, request.key(), current)) {
            if (usesMarks && !replica.state().hasHandedOff()) {
                var mark = new ReplicaEvent.HandoffMarked(replica.state().partition(), true);
                draft.record(
                        new Recorded(mark, null, namespaces.of(request.key()).synced()));
            }
            remove(replica, new DeletedKey(request.key(), request.digest()), current, now);
        }
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    /// Removes the given events from a key. The other siblings stay, and the context remains valid.
    void removePurged(Loaded loaded, ReplicaRequest.RemovePurged request) {
        StoredObject current = draft.objectOf(request.key(), loaded);
        List<Sibling> remaining = new ArrayList<>(current.siblings());
        Set<Dot> purged = new TreeSet<>(request.dots());
        remaining.removeIf(sibling -> purged.contains(sibling.dot()));
        if (remaining.size() < current.siblings().size()) {
            StoredObject after = remaining.isEmpty() ? StoredObject.ABSENT : current.withSiblings(remaining);
            int partition = request.routing().partition();
            RowChange row = new RowChange(partition, request.key(), current, after);
            draft.recordChange(
                    row, List.of(), 0, List.of(), namespaces.of(request.key()).synced());
        }
        draft.replyStored(loaded, StoredObject.ABSENT);
    }
}
