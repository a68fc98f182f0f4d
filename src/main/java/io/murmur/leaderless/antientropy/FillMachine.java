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

/// Brings the data of partitions to a node that has to catch up in them, each from one peer at a time. Nothing of it
/// has to survive: after a restart the partitions that are on their way are copied again. Not thread-safe.
///
/// - In the first stage of a move one replica is enough, and everything is copied from it.
/// - In the joint stage, and when quorums change, it takes N - min(W, R) + 1 replicas. They meet every earlier write,
///   and since they answer under this epoch only, no operation of an earlier epoch succeeds afterwards.
public final class FillMachine implements ClusterMachine<FillMachine.Input, ExchangeNotice> {

    /// How long a peer is left alone after it did not answer, or knew another epoch.
    private static final long AGAIN_MILLIS = 100;

    /// Moves get at least the share of one among two clients: else a busy cluster could not grow.
    private static final int CLIENTS_MAX = 1;

    /// One partition is copied at a time. Catching up takes many round trips and few bytes, and a partition bears one
    /// failure less until it is done, so several do that together.
    private static final int CATCHING_UP_MAX = 8;

    /// What the machine is told.
    public sealed interface Input {

        /// A node, this one included, answered a request.
        record Answered(NodeId from, SyncReply reply) implements Input {}

        /// A replica of this node has stored or refused a fetched object.
        record Stored(ReplicaReply reply) implements Input {}

        /// Time has passed.
        ///
        /// @param clients running client operations at this node or at its peer
        /// @param catchesUpAll whether quorums change, so that this node has to catch up in all its partitions
        record Ticked(int clients, boolean catchesUpAll) implements Input {}
    }

    /// How far a partition is.
    private static final class Progress {
        private final long since;
        private final PartitionClock copied = new PartitionClock();
        private final Set<NodeId> sources = new TreeSet<>();
        private PurgeEvidence denials = new PurgeEvidence();
        private long epoch;
        private int failures;

        private Progress(long since) {
            this.since = since;
        }

        /// What was copied stays.
        private void beginAnew() {
            sources.clear();
            denials = new PurgeEvidence();
        }
    }

    private final ExchangeSettings settings;
    private final NamespaceSource namespaces;
    private final DialogueTable dialogues;
    private final Budget budget;
    private final TreeMap<Integer, Progress> open = new TreeMap<>();
    private final TreeMap<Integer, Long> caughtUp = new TreeMap<>();
    private @Nullable PartitionMap followed;
    private boolean catchesUpAll;
    private final TreeMap<Integer, Fill> running = new TreeMap<>();
    private int nextPartition;
    private long restNanos;
    private boolean rests;

    public FillMachine(ExchangeSettings settings, NamespaceSource namespaces, DialogueTable dialogues) {
        this.settings = settings.settlingFor(0);
        this.namespaces = namespaces;
        this.dialogues = dialogues;
        this.budget = new Budget(settings.bytesPerSecond());
    }

    /// The partitions in which this node has caught up, each with the epoch in which it did. A live view.
    public Map<Integer, Long> caughtUp() {
        return Collections.unmodifiableMap(caughtUp);
    }

    /// One from whom it fetches; null if from nobody.
    public @Nullable NodeId peer() {
        return running.isEmpty() ? null : running.firstEntry().getValue().peer();
    }

    /// Whether there is something to catch up with.
    public boolean isBusy() {
        return open.size() > caughtUp.size();
    }

    @Override
    public void on(Input input, ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        if (input instanceof Input.Ticked(var clients, var all)) {
            budget.tick(Math.min(clients, CLIENTS_MAX));
            followed = all == catchesUpAll ? followed : null;
            catchesUpAll = all;
            rests &= !now.hasReached(restNanos);
        }
        follow(cluster);
        for (Fill fill : List.copyOf(running.values())) {
            switch (input) {
                case Input.Answered(var from, var reply) -> fill.answered(from, reply, now, out);
                case Input.Stored(var reply) -> fill.stored(reply, now, out);
                case Input.Ticked _ -> fill.tick(now, out);
            }
            if (fill.isDone()) {
                end(fill, now, out);
            }
        }
        if (!rests && running.size() < Math.min(CATCHING_UP_MAX, open.size() - caughtUp.size())) {
            beginNext(cluster, now, out);
        }
    }

    @SuppressWarnings("ReferenceEquality") // A map that does not change stays the same object.
    private void follow(ClusterState cluster) {
        if (cluster.partitionMap() == followed) {
            return;
        }
        followed = cluster.partitionMap();
        for (int partition = 0; partition < followed.partitions().count(); partition++) {
            PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
            if (cluster.self().equals(replicas.catchingUp()) || (catchesUpAll && cluster.isReplica(partition))) {
                follow(partition, replicas);
            } else {
                open.remove(partition);
                caughtUp.remove(partition);
            }
        }
        running.values().removeIf(fill -> !isCurrent(fill.task()));
    }

    private void follow(int partition, PartitionMap.ReplicaSet replicas) {
        Move move = replicas.move();
        long since = move == null ? 0 : move.since();
        Progress progress = open.get(partition);
        if (progress == null || progress.since != since) {
            progress = new Progress(since);
            open.put(partition, progress);
        }
        if (progress.epoch != replicas.epoch()) {
            progress.epoch = replicas.epoch();
            progress.beginAnew();
            caughtUp.remove(partition);
        }
    }

    private boolean isCurrent(Fill.Task task) {
        Progress progress = open.get(task.partition());
        return progress != null && progress.epoch == task.epoch();
    }

    private void end(Fill fill, Now now, Outputs<ExchangeNotice> out) {
        Fill.Task task = fill.task();
        running.remove(task.partition());
        Progress progress = Objects.requireNonNull(open.get(task.partition()));
        if (fill.hasFailed()) {
            progress.failures++;
            nextPartition = task.partition() + 1;
            rests = true;
            restNanos = now.nanosAfterMillis(AGAIN_MILLIS);
            return;
        }
        progress.sources.add(fill.peer());
        if (task.weeds()) {
            List<Integer> one = List.of(task.partition());
            out.publish(new ExchangeNotice.PurgedRemoved(fill.peer(), one, task.isLast() ? one : List.of()));
        }
        if (task.isLast()) {
            caughtUp.put(task.partition(), task.epoch());
        }
    }

    /// Partitions in the joint stage go first, since their quorums are larger.
    private void beginNext(ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        List<Integer> inTurn = new ArrayList<>(open.tailMap(nextPartition).keySet());
        inTurn.addAll(open.headMap(nextPartition).keySet());
        inTurn.removeIf(partition -> caughtUp.containsKey(partition) || running.containsKey(partition));
        inTurn.sort(
                Comparator.comparing(partition -> !cluster.replicasOf(partition).isIn(Move.Stage.JOINT)));
        for (int partition : inTurn) {
            boolean isCopied = cluster.replicasOf(partition).isIn(Move.Stage.COPYING);
            if (running.size() < (isCopied ? 1 : CATCHING_UP_MAX)) {
                begin(partition, Objects.requireNonNull(open.get(partition)), cluster, now, out);
            }
        }
    }

    private void begin(int partition, Progress progress, ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
        boolean isJoining = cluster.isJoining(partition);
        // The last one is the leaving node, or else the one that has least to do for clients.
        List<NodeId> sources = new ArrayList<>(replicas.nodes().reversed());
        sources.removeIf(node -> node.equals(cluster.self()) || cluster.isLost(node));
        int needed = Math.min(sources.size(), sourcesNeeded(replicas, isJoining));
        if (needed == 0) {
            caughtUp.put(partition, progress.epoch);
            return;
        }
        if (progress.sources.size() >= needed || progress.sources.stream().anyMatch(cluster::isLost)) {
            // A replica was declared lost meanwhile, so those that are left count anew.
            progress.beginAnew();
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
                isJoining && replicas.isIn(Move.Stage.JOINT),
                progress.sources.size() + 1 >= needed);
        var requests = new RequestSender(settings.askAgainMillis(), settings.asksMax(), dialogues.open());
        var kit = new ExchangePhase.Kit(
                cluster.self(),
                sources.get(progress.failures % sources.size()),
                settings,
                requests,
                new FetchedObjects(cluster.self(), requests),
                budget,
                new SyncTimes(settings.compareAllMillis()),
                progress.denials,
                needed);
        Fill fill = new Fill(kit, task, cluster);
        running.put(partition, fill);
        fill.begin(now, out);
    }

    /// A replica is one of them itself.
    private int sourcesNeeded(PartitionMap.ReplicaSet replicas, boolean isJoining) {
        int size = replicas.nodes().size();
        boolean needsMany =
                !replicas.isIn(Move.Stage.COPYING) && settings.safeguards().has(Safeguard.FILL_FROM_ENOUGH);
        int all = needsMany
                ? Quorums.meeting(size, Math.min(size, namespaces.current().quorumMin()))
                : 1;
        return isJoining ? all : all - 1;
    }
}
