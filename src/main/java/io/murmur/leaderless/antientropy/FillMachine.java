package io.murmur.leaderless.antientropy;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Fetches the data of the partitions in which this node has to catch up, because a replica moves to this node or
/// because quorums change. Each partition is fetched from one peer at a time.
///
/// - In the first stage of a move, everything is copied from a single replica.
/// - In the joint stage, and when quorums change, N - min(W, R) + 1 replicas are needed. This set intersects the
///   quorum of every earlier write. Its replicas reply only under the current epoch, so no operation of an earlier
///   epoch can succeed afterwards.
///
/// The state is not persistent: after a restart, the partitions that are still moving are copied again. Not
/// thread-safe.
public final class FillMachine implements ClusterMachine<FillMachine.Input, ExchangeNotice> {

    /// The pause after a failed attempt, for example because the peer did not reply or was in another epoch.
    private static final long RETRY_DELAY_MILLIS = 100;

    /// The maximum number of clients for which a move slows down. A move thus gets at least half of the time, so
    /// that a busy cluster can still grow.
    private static final int CLIENTS_MAX = 1;

    /// The maximum number of partitions that catch up concurrently. The initial copy runs for only one partition at
    /// a time. Catching up needs many round trips but few bytes, and a partition tolerates one failure less until
    /// it has finished, so several partitions catch up at once.
    private static final int CONCURRENT_FILLS_MAX = 8;

    /// The inputs of the machine.
    public sealed interface Input {

        /// A node, which may be this node, has replied to a request.
        record Answered(NodeId from, SyncReply reply) implements Input {}

        /// A replica of this node has stored or refused a fetched object.
        record Stored(ReplicaReply reply) implements Input {}

        /// A timer tick.
        ///
        /// @param clients the number of client operations in flight on this node or on its peer
        /// @param catchesUpAll whether quorums are changing, so that this node has to catch up in all its
        ///     partitions
        record Ticked(int clients, boolean catchesUpAll) implements Input {}
    }

    /// The progress of one partition.
    private static final class Progress {
        private final long moveStartEpoch;
        private final PartitionClock copied = new PartitionClock();
        private final Set<NodeId> sources = new TreeSet<>();
        private PurgeEvidence purgeEvidence = new PurgeEvidence();
        private long epoch;
        private int failures;
        private String lastFailure = "";

        private Progress(long moveStartEpoch) {
            this.moveStartEpoch = moveStartEpoch;
        }

        /// Forgets which peers this node has caught up with. The copied events are kept.
        private void resetSources() {
            sources.clear();
            purgeEvidence = new PurgeEvidence();
        }
    }

    private final ExchangeSettings settings;
    private final NamespaceSource namespaces;
    private final DialogueTable dialogues;
    private final Budget budget;
    private final TreeMap<Integer, Progress> progressByPartition = new TreeMap<>();
    private final TreeMap<Integer, Long> caughtUp = new TreeMap<>();
    private @Nullable PartitionMap lastSeenMap;
    private boolean catchesUpAll;
    private final TreeMap<Integer, Fill> running = new TreeMap<>();
    private int nextPartition;
    private long pausedUntilNanos;
    private boolean isPaused;

    public FillMachine(ExchangeSettings settings, NamespaceSource namespaces, DialogueTable dialogues) {
        this.settings = settings.withSettleMillis(0);
        this.namespaces = namespaces;
        this.dialogues = dialogues;
        this.budget = new Budget(settings.rate());
    }

    /// Returns a live view of the partitions in which this node has caught up, each with the epoch in which it did
    /// so.
    public Map<Integer, Long> caughtUp() {
        return Collections.unmodifiableMap(caughtUp);
    }

    /// Returns one of the peers from which data is being fetched, or null if there is none.
    public @Nullable NodeId peer() {
        return running.isEmpty() ? null : running.firstEntry().getValue().peer();
    }

    /// Returns a description of what the first unfinished partition waits for, or null if all are finished.
    public @Nullable String describeWait() {
        Integer partition = !running.isEmpty()
                ? running.firstKey()
                : progressByPartition.keySet().stream()
                        .filter(next -> !caughtUp.containsKey(next))
                        .findFirst()
                        .orElse(null);
        Progress progress = partition == null ? null : progressByPartition.get(partition);
        if (progress == null) {
            return null;
        }
        Fill fill = running.get(partition);
        return "partition " + partition + " " + (fill == null ? "waits for a replica to fetch from" : fill.describe())
                + (progress.failures == 0
                        ? ""
                        : "; " + progress.failures + " attempts have failed, the last because " + progress.lastFailure);
    }

    /// Returns whether any partition still has to catch up.
    public boolean isBusy() {
        return progressByPartition.size() > caughtUp.size();
    }

    @Override
    public void on(Input input, ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        if (input instanceof Input.Ticked(var clients, var all)) {
            budget.tick(Math.min(clients, CLIENTS_MAX));
            // When a quorum change begins or ends, forget the map, so that all partitions are examined again.
            lastSeenMap = all == catchesUpAll ? lastSeenMap : null;
            catchesUpAll = all;
            isPaused &= !now.hasReached(pausedUntilNanos);
        }
        updateProgress(cluster);
        for (Fill fill : List.copyOf(running.values())) {
            switch (input) {
                case Input.Answered(var from, var reply) -> fill.onReply(from, reply, now, out);
                case Input.Stored(var reply) -> fill.onStored(reply, now, out);
                case Input.Ticked _ -> fill.tick(now, out);
            }
            if (fill.isDone()) {
                finishFill(fill, now, out);
            }
        }
        if (!isPaused
                && running.size() < Math.min(CONCURRENT_FILLS_MAX, progressByPartition.size() - caughtUp.size())) {
            startNextFills(cluster, now, out);
        }
    }

    @SuppressWarnings("ReferenceEquality") // A map that does not change stays the same object.
    private void updateProgress(ClusterState cluster) {
        if (cluster.partitionMap() == lastSeenMap) {
            return;
        }
        lastSeenMap = cluster.partitionMap();
        for (int partition = 0; partition < lastSeenMap.partitions().count(); partition++) {
            PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
            if (cluster.self().equals(replicas.nodeToCatchUp()) || (catchesUpAll && cluster.isReplica(partition))) {
                updateProgress(partition, replicas);
            } else {
                progressByPartition.remove(partition);
                caughtUp.remove(partition);
            }
        }
        running.values().removeIf(fill -> !isCurrent(fill.task()));
    }

    private void updateProgress(int partition, PartitionMap.ReplicaSet replicas) {
        Move move = replicas.move();
        long moveStartEpoch = move == null ? 0 : move.startEpoch();
        Progress progress = progressByPartition.get(partition);
        if (progress == null || progress.moveStartEpoch != moveStartEpoch) {
            progress = new Progress(moveStartEpoch);
            progressByPartition.put(partition, progress);
        }
        if (progress.epoch != replicas.epoch()) {
            progress.epoch = replicas.epoch();
            progress.resetSources();
            caughtUp.remove(partition);
        }
    }

    private boolean isCurrent(Fill.Task task) {
        Progress progress = progressByPartition.get(task.partition());
        return progress != null && progress.epoch == task.epoch();
    }

    private void finishFill(Fill fill, Now now, Outputs<ExchangeNotice> out) {
        Fill.Task task = fill.task();
        running.remove(task.partition());
        Progress progress = Objects.requireNonNull(progressByPartition.get(task.partition()));
        String failure = fill.failure();
        if (failure != null) {
            progress.failures++;
            progress.lastFailure = failure;
            nextPartition = task.partition() + 1;
            isPaused = true;
            pausedUntilNanos = now.nanosAfterMillis(RETRY_DELAY_MILLIS);
            return;
        }
        progress.sources.add(fill.peer());
        if (task.needsCleanup()) {
            List<Integer> partitions = List.of(task.partition());
            out.publish(
                    new ExchangeNotice.PurgedRemoved(fill.peer(), partitions, task.isLast() ? partitions : List.of()));
        }
        if (task.isLast()) {
            caughtUp.put(task.partition(), task.epoch());
        }
    }

    /// Starts the next fills. Partitions in the joint stage go first, because their quorums are larger.
    private void startNextFills(ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        // Round-robin order: a partition that has just failed comes last.
        List<Integer> candidates =
                new ArrayList<>(progressByPartition.tailMap(nextPartition).keySet());
        candidates.addAll(progressByPartition.headMap(nextPartition).keySet());
        candidates.removeIf(partition -> caughtUp.containsKey(partition) || running.containsKey(partition));
        candidates.sort(
                Comparator.comparing(partition -> !cluster.replicasOf(partition).isInStage(Move.Stage.JOINT)));
        for (int partition : candidates) {
            boolean isCopying = cluster.replicasOf(partition).isInStage(Move.Stage.COPYING);
            if (running.size() < (isCopying ? 1 : CONCURRENT_FILLS_MAX)) {
                startFill(partition, Objects.requireNonNull(progressByPartition.get(partition)), cluster, now, out);
            }
        }
    }

    private void startFill(
            int partition, Progress progress, ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
        boolean isJoining = cluster.isJoining(partition);
        // Prefer the last replica. It is the leaving node, or otherwise the node with the least client load.
        List<NodeId> sources = new ArrayList<>(replicas.nodes().reversed());
        sources.removeIf(node -> node.equals(cluster.self()) || cluster.isLost(node));
        int requiredSources = Math.min(sources.size(), sourcesNeeded(replicas, isJoining));
        if (requiredSources == 0) {
            caughtUp.put(partition, progress.epoch);
            return;
        }
        if (progress.sources.size() >= requiredSources
                || progress.sources.stream().anyMatch(cluster::isLost)) {
            // A replica was declared lost in the meantime, so start again with the remaining replicas.
            progress.resetSources();
        }
        sources.removeIf(node -> progress.sources.contains(node) || !cluster.isReachable(node));
        if (sources.isEmpty()) {
            return;
        }
        boolean isFromScratch = isJoining && settings.safeguards().has(Safeguard.FILL_FROM_SCRATCH);
        var task = new Fill.Task(
                partition,
                progress.epoch,
                isFromScratch ? progress.copied : null,
                isJoining && replicas.isInStage(Move.Stage.JOINT),
                progress.sources.size() + 1 >= requiredSources);
        var requests = new RequestSender(settings.retryMillis(), settings.attemptsMax(), dialogues.open());
        var context = new ExchangePhase.Context(
                cluster.self(),
                // Each failure moves on to another peer.
                sources.get(progress.failures % sources.size()),
                settings,
                requests,
                new FetchedObjects(cluster.self(), requests),
                budget,
                new SyncTimes(settings.compareAllMillis()),
                progress.purgeEvidence,
                requiredSources,
                null);
        Fill fill = new Fill(context, task, cluster);
        running.put(partition, fill);
        fill.begin(now, out);
    }

    /// Returns the number of peers with which this node must catch up. If this node is already a replica, it counts
    /// as one of the required replicas itself.
    private int sourcesNeeded(PartitionMap.ReplicaSet replicas, boolean isJoining) {
        int size = replicas.nodes().size();
        boolean needsQuorum =
                !replicas.isInStage(Move.Stage.COPYING) && settings.safeguards().has(Safeguard.FILL_FROM_ENOUGH);
        int all = needsQuorum
                ? Quorums.intersecting(size, Math.min(size, namespaces.current().quorumMin()))
                : 1;
        return isJoining ? all : all - 1;
    }
}
