package io.murmur.leaderless.purge;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.PurgeRule;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The state machine that purges deleted keys, for the partitions in which this node is the first replica. If
/// clusters are linked, only one of them starts purges, but the replicas of all clusters vote. The machine also has
/// the replicas declare events void if their writer has ended and no node has them. Each batch of keys or range of
/// events is handled by one [PurgeRound].
///
/// The state is not persistent: after a restart, a scan of the index finds the deleted keys again. Not thread-safe.
public final class PurgeMachine implements ClusterMachine<PurgeInput, PurgeNotice> {

    private static final long LIST_TIMEOUT_MILLIS = 30_000;

    /// The maximum number of ranges of lost events that are voted on at once.
    private static final int LOST_RANGES_MAX = 64;

    /// While all partitions together have fewer waiting keys than this, a busy partition may exceed its own limit.
    private static final int SPARE_KEYS_MAX = 65_536;

    private final NamespaceSource namespaces;
    private final BooleanSupplier mayBatch;
    private final PurgeSettings settings;
    private final Correlations correlations;
    private final TreeMap<Integer, Tombstones> partitions = new TreeMap<>();
    private final TreeMap<Long, PurgeRound> rounds = new TreeMap<>();
    private final List<PurgeSubject.LostEvents> lostRanges = new ArrayList<>();
    private ClusterState cluster;
    private @Nullable PartitionMap lastSeenMap;
    private boolean startsPurges = true;
    private int nextWavePartition;
    private boolean usesBatches;
    private boolean hasSpareRoom = true;
    /// Requests the pages of a scan.
    private final RequestSender keyLister;
    private int scannedPartition = -1;
    /// The segment at which the next page begins, or the number of segments if no scan is running.
    private int nextSegment = MerkleTree.SEGMENTS;
    private long clocksCorrelation;

    /// Creates the machine when the process starts.
    ///
    /// @param cluster the cluster state at the start. Each input brings a newer state
    /// @param namespaces the namespaces. If any of them is sloppy, every node may store data for the replicas of a
    ///     partition
    /// @param mayBatch tells whether all nodes understand the requests that purge several keys
    public PurgeMachine(
            ClusterState cluster,
            NamespaceSource namespaces,
            BooleanSupplier mayBatch,
            PurgeSettings settings,
            Correlations correlations) {
        this.mayBatch = mayBatch;
        this.cluster = cluster;
        this.namespaces = namespaces;
        this.settings = settings;
        this.correlations = correlations;
        this.keyLister = new RequestSender(LIST_TIMEOUT_MILLIS, 1, correlations);
    }

    @Override
    public void on(PurgeInput input, ClusterState currentCluster, Now now, Outputs<PurgeNotice> out) {
        cluster = currentCluster;
        switch (input) {
            case PurgeInput.Died(var key) ->
                tombstonesOf(key.partition())
                        .ifPresent(tombstones -> enqueue(
                                tombstones, List.of(new ListedKey(key.partition(), key.key(), key.digest())), now));
            case PurgeInput.Ends(var key) ->
                tombstonesOf(key.partition())
                        .ifPresent(tombstones -> tombstones.scheduleScanAtExpiry(key.expiresAt(), now));
            case PurgeInput.Missed(var events) ->
                startVoidVote(events.partition(), events.actor(), events.counters(), now, out);
            case PurgeInput.Replied(var from, var reply) -> onReply(from, reply, now, out);
            case PurgeInput.Listed(SyncReply.ClocksShown(var correlation, var clocks)) -> {
                if (correlation == clocksCorrelation) {
                    clocks.forEach(shown -> shown(shown, now, out));
                }
            }
            case PurgeInput.Agreed(var peer, var agreed) ->
                agreed.forEach(partition -> tombstonesOf(partition)
                        .ifPresent(tombstones -> tombstones.queue().markCaughtUp(peer, now)));
            case PurgeInput.Listed(var reply) -> onKeysListed(reply, now);
            case PurgeInput.NoticesLost() -> partitions.values().forEach(tombstones -> tombstones.scheduleScan(0, now));
            case PurgeInput.Ticked(var mayAct) -> {
                if (mayAct) {
                    tick(now, out);
                }
            }
        }
    }

    /// Returns the number of deleted keys that are waiting or are being purged.
    public int waiting() {
        return partitions.values().stream()
                .mapToInt(tombstones -> tombstones.queue().size())
                .sum();
    }

    private Optional<Tombstones> tombstonesOf(int partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    /// Queues deleted keys of one partition. Those that an unreachable fallback node blocks are left to a later scan,
    /// so that they do not delay the others.
    private void enqueue(Tombstones tombstones, List<ListedKey> keys, Now now) {
        FallbackNodes fallbacks = null;
        for (ListedKey key : keys) {
            fallbacks = fallbacks == null ? fallbacksOf(key.partition()) : fallbacks;
            if (fallbacks.blocks(key.key())) {
                tombstones.scheduleScan(0, now);
            } else {
                tombstones.add(key, now);
            }
        }
    }

    private FallbackNodes fallbacksOf(int partition) {
        return FallbackNodes.of(partition, cluster, namespaces.current(), settings.safeguards());
    }

    /// Updates the set of partitions in which this node is the first replica.
    @SuppressWarnings("ReferenceEquality") // A map that does not change stays the same object.
    private void updatePartitions(PartitionMap partitionMap, Now now) {
        if (partitionMap != lastSeenMap || startsPurges != cluster.linked().startsPurges()) {
            lastSeenMap = partitionMap;
            startsPurges = cluster.linked().startsPurges();
            List<Integer> first = new ArrayList<>(startsPurges ? cluster.partitions() : List.of());
            first.removeIf(
                    partition -> !partitionMap.replicasOf(partition).getFirst().equals(cluster.self()));
            partitions.keySet().retainAll(first);
            first.forEach(partition -> partitions.computeIfAbsent(partition, _ -> newTombstones(partition, now)));
        }
    }

    private Tombstones newTombstones(int partition, Now now) {
        PurgeQueue queue = usesBatches
                ? new BatchQueue(partition, settings, () -> hasSpareRoom)
                : new SingleKeyQueue(cluster.self(), settings);
        return new Tombstones(settings, queue, now);
    }

    /// Changes to batches between two rounds, once all nodes support them. A scan finds the waiting keys again.
    private void useBatchesIfPossible(Now now) {
        if (!usesBatches && rounds.isEmpty() && mayBatch.getAsBoolean()) {
            usesBatches = true;
            partitions.replaceAll((partition, _) -> newTombstones(partition, now));
        }
    }

    private void tick(Now now, Outputs<PurgeNotice> out) {
        updatePartitions(cluster.partitionMap(), now);
        for (Map.Entry<Long, PurgeRound> round : List.copyOf(rounds.entrySet())) {
            round.getValue().tick(now, out);
            endIfDone(round.getKey(), round.getValue(), now, out);
        }
        useBatchesIfPossible(now);
        beginWaves(now, out);
        hasSpareRoom = waiting() < SPARE_KEYS_MAX;
        scan(now, out);
    }

    /// Starts the next *wave*, or batch of keys, of each partition. The number of keys in all rounds is limited,
    /// so the next call continues with the partition at which this call stopped.
    private void beginWaves(Now now, Outputs<PurgeNotice> out) {
        int freeKeys = settings.roundsMax()
                - rounds.values().stream()
                        .mapToInt(round -> round.subject().size())
                        .sum();
        for (var entry : inRoundRobinOrder(nextWavePartition)) {
            Tombstones tombstones = entry.getValue();
            if (freeKeys <= 0) {
                nextWavePartition = entry.getKey();
                return;
            }
            if (tombstones.queue().size() > 0 && canBePurged(entry.getKey(), tombstones, now)) {
                List<NodeId> replicas = replicasOf(entry.getKey(), Safeguard.PURGE_ASKS_LINKED);
                for (PurgeSubject subject : tombstones.queue().nextWave(freeKeys, now)) {
                    startRound(subject, replicas, Safeguard.PURGE_NEEDS_ALL, now, out);
                    freeKeys -= subject.size();
                }
            }
        }
    }

    /// Returns the replicas of a partition in all regions.
    private List<NodeId> replicasOf(int partition, Safeguard asksLinked) {
        List<NodeId> replicas = new ArrayList<>(cluster.replicasOf(partition).nodes());
        if (settings.safeguards().has(asksLinked)) {
            replicas.addAll(cluster.linked().replicasOf(partition).keySet());
        }
        return replicas;
    }

    /// Returns whether no replica of the partition is moving in any cluster, and all linked replicas are reachable.
    private boolean isSettled(int partition, Safeguard asksLinked) {
        return cluster.replicasOf(partition).move() == null
                && (cluster.linked().areSettled(partition)
                        || !settings.safeguards().has(asksLinked));
    }

    /// Returns all partitions, beginning with `first` or the next higher one.
    private List<Map.Entry<Integer, Tombstones>> inRoundRobinOrder(int first) {
        List<Map.Entry<Integer, Tombstones>> inRoundRobinOrder =
                new ArrayList<>(partitions.tailMap(first).entrySet());
        inRoundRobinOrder.addAll(partitions.headMap(first).entrySet());
        return inRoundRobinOrder;
    }

    /// Returns whether all replicas of `partition` are reachable and none is moving. Also marks each unreachable
    /// replica as behind, because it will lack deletes when it returns.
    private boolean canBePurged(int partition, Tombstones tombstones, Now now) {
        boolean isPurgeable = isSettled(partition, Safeguard.PURGE_ASKS_LINKED);
        for (NodeId replica : replicasOf(partition, Safeguard.PURGE_ASKS_LINKED)) {
            if (!cluster.isReachable(replica)) {
                tombstones.queue().markBehind(replica, now);
                isPurgeable = false;
            }
        }
        return isPurgeable;
    }

    private void shown(ReplicaClock shown, Now now, Outputs<PurgeNotice> out) {
        PartitionClock clock = shown.clock();
        clock.byActor()
                .keySet()
                .forEach(actor -> startVoidVote(shown.partition(), actor, clock.missingOf(actor), now, out));
    }

    /// Starts a vote on declaring missing events void, if their writer seems to have ended. The writer's node also
    /// votes, unless it is lost, because only that node knows for certain that the writer has ended.
    ///
    /// The ranges take turns, beginning with the last, because a replica agrees only if it lacks no later event.
    private void startVoidVote(int partition, ActorId actor, IntervalSet counters, Now now, Outputs<PurgeNotice> out) {
        SequencedSet<NodeId> voterSet = new LinkedHashSet<>(replicasOf(partition, Safeguard.VOID_ASKS_LINKED));
        if (namespaces.current().hasSloppyNamespace()) {
            voterSet.addAll(cluster.members());
        }
        if (!cluster.isLost(actor.node())) {
            voterSet.add(actor.node());
        }
        List<NodeId> voters = List.copyOf(voterSet);
        boolean isVoteRunning = lostRanges.stream()
                .anyMatch(events ->
                        events.partition() == partition && events.actor().equals(actor));
        boolean canVote =
                isSettled(partition, Safeguard.VOID_ASKS_LINKED) && cluster.countReachable(voters) == voters.size();
        if (isVoteRunning || !canVote || !hasWriterEnded(actor) || !partitions.containsKey(partition)) {
            return;
        }
        if (!counters.isEmpty() && lostRanges.size() < LOST_RANGES_MAX) {
            var events = PurgeSubject.LostEvents.lastOf(partition, actor, counters);
            lostRanges.add(events);
            startRound(events, voters, Safeguard.VOID_NEEDS_ALL, now, out);
        }
    }

    private boolean hasWriterEnded(ActorId actor) {
        return PurgeRule.hasEnded(actor, cluster) || !settings.safeguards().has(Safeguard.VOID_NEEDS_ENDED_WRITER);
    }

    private void startRound(
            PurgeSubject subject,
            List<NodeId> voters,
            Safeguard unanimitySafeguard,
            Now now,
            Outputs<PurgeNotice> out) {
        int requiredVotes =
                settings.safeguards().has(unanimitySafeguard) ? voters.size() : Quorums.majorityOf(voters.size());
        var plan = new PurgeRound.Plan(
                subject,
                cluster.replicasOf(subject.partition()),
                voters,
                requiredVotes,
                fallbacksOf(subject.partition()),
                cluster.linked());
        long correlation = correlations.next(PurgeRound.PHASES);
        PurgeRound round = new PurgeRound(cluster.self(), plan, settings, correlation);
        rounds.put(correlation, round);
        round.send(now, out);
    }

    private void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<PurgeNotice> out) {
        // Clear the phase bit to get the round's id. This works because the number of phases is a power of two.
        long correlation = reply.correlation() & -PurgeRound.PHASES;
        PurgeRound round = rounds.get(correlation);
        if (round != null) {
            round.follow(cluster.linked());
            round.onReply(from, reply, now, out);
            endIfDone(correlation, round, now, out);
        }
    }

    private void endIfDone(long correlation, PurgeRound round, Now now, Outputs<PurgeNotice> out) {
        if (!round.isDone()) {
            return;
        }
        rounds.remove(correlation);
        switch (round.subject()) {
            case PurgeSubject.DeadKey _, PurgeSubject.DeadKeys _ -> onKeyRoundEnded(round, now, out);
            case PurgeSubject.LostEvents events -> {
                lostRanges.remove(events);
                // The range reaches the last possible counter, so the writer can never have another event.
                if (round.isPurged() && events.to() == PartitionClock.LAST_COUNTER) {
                    out.publish(new PurgeNotice.Retired(events.partition(), events.actor()));
                }
                if (round.isPurged()) {
                    startVoidVote(events.partition(), events.actor(), events.earlier(), now, out);
                }
            }
        }
    }

    private void onKeyRoundEnded(PurgeRound round, Now now, Outputs<PurgeNotice> out) {
        int partition = round.subject().partition();
        Tombstones tombstones = partitions.get(partition);
        if (tombstones != null) {
            tombstones.recordResult(round, now);
            for (ReplicaReply.KeyVote result : round.results()) {
                switch (result) {
                    case AGREES -> out.publish(new PurgeNotice.Purged(partition));
                    case NOT_YET -> out.publish(new PurgeNotice.Deferred(partition));
                    case OBSOLETE -> {}
                }
            }
        }
    }

    /// Requests at most one page per tick. The partitions take turns, so that a partition that is always due cannot
    /// starve the others.
    private void scan(Now now, Outputs<PurgeNotice> out) {
        if (keyLister.isWaiting(now)) {
            return;
        }
        if (nextSegment < MerkleTree.SEGMENTS && partitions.containsKey(scannedPartition)) {
            requestDeadKeys(now, out);
        } else {
            beginScan(now, out);
        }
    }

    private void beginScan(Now now, Outputs<PurgeNotice> out) {
        for (var entry : inRoundRobinOrder(scannedPartition + 1)) {
            Tombstones tombstones = entry.getValue();
            if (tombstones.isScanDue(now) && canBePurged(entry.getKey(), tombstones, now)) {
                scannedPartition = entry.getKey();
                nextSegment = tombstones.beginScan(now);
                requestDeadKeys(now, out);
                clocksCorrelation = correlations.next();
                out.send(cluster.self(), new SyncRequest.ShowClocks(clocksCorrelation, List.of(scannedPartition)));
                return;
            }
        }
    }

    private void requestDeadKeys(Now now, Outputs<PurgeNotice> out) {
        var request =
                new SyncRequest.ListDead(keyLister.nextCorrelation(), scannedPartition, nextSegment, now.wallMillis());
        keyLister.send(cluster.self(), request, now, out);
    }

    private void onKeysListed(SyncReply reply, Now now) {
        Tombstones tombstones = partitions.get(scannedPartition);
        if (!keyLister.acceptReply(cluster.self(), reply) || tombstones == null) {
            return;
        }
        if (reply instanceof SyncReply.DeadListed page) {
            enqueue(tombstones, page.keys(), now);
            tombstones.scheduleScanAtExpiry(page.nextEnd(), now);
            nextSegment = page.nextSegment();
            if (nextSegment >= MerkleTree.SEGMENTS || tombstones.queue().isFull()) {
                // The next scan continues at this segment, or at 0 if this scan has reached the end.
                tombstones.endScan(nextSegment % MerkleTree.SEGMENTS, now);
                nextSegment = MerkleTree.SEGMENTS;
            }
        } else {
            // The index cannot be read. Scrub reports this damage.
            nextSegment = MerkleTree.SEGMENTS;
            tombstones.endScan(0, now);
            tombstones.scheduleScan(0, now);
        }
    }
}
