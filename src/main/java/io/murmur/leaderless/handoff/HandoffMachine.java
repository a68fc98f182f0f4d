package io.murmur.leaderless.handoff;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The state machine for hinted handoff. It delivers the data that this node stores for partitions that it does not
/// own. That data is either writes that the node accepted as a fallback node, or a replica that has moved away.
///
/// The machine periodically checks which of these partitions hold data. It then runs one [HandoffRound] after the
/// other, for each partition that has enough reachable replicas.
///
/// The state is not persistent: after a restart, the next check finds the undelivered data again. Not thread-safe.
public final class HandoffMachine implements ClusterMachine<HandoffInput, HandoffNotice> {

    /// The number of rounds for which a leaving node waits for anti-entropy to deliver its last events. After that,
    /// it pushes all its keys.
    private static final int WAIT_ROUNDS_MAX = 5;

    private final ActorId self;
    private final HandoffSettings settings;
    private final Correlations correlations;
    private final ArrayDeque<ReplicaClock> duePartitions = new ArrayDeque<>();
    /// For each partition, the counter up to which each writer of this node is accounted for: this process has
    /// confirmed to the replicas that they lack none of these events.
    private final TreeMap<Integer, VersionVector> confirmedCounters = new TreeMap<>();
    /// The partitions that this node is leaving and in which it holds no more data, each with its epoch.
    private final TreeMap<Integer, Long> emptied = new TreeMap<>();

    /// For each partition that this node is leaving, the number of rounds that have begun since it was last found
    /// empty.
    private final TreeMap<Integer, Integer> waitCounts = new TreeMap<>();

    private long checkedEpoch;
    private long emptyEpoch;
    private @Nullable HandoffRound round;
    private long checkCorrelation;
    private long nextCheckNanos;
    private boolean isStarted;

    /// Creates the machine when the process starts.
    ///
    /// @param self the first writer of this node's incarnation
    public HandoffMachine(ActorId self, HandoffSettings settings, Correlations correlations) {
        this.self = self;
        this.settings = settings;
        this.correlations = correlations;
    }

    /// Returns a live view of the partitions that this node is leaving and has emptied, each with the epoch in
    /// which it did so.
    public Map<Integer, Long> emptied() {
        return Collections.unmodifiableMap(emptied);
    }

    /// Returns the last epoch of the partition map in which this node stored no data for other nodes, or 0 if there
    /// was none.
    public long emptyEpoch() {
        return emptyEpoch;
    }

    @Override
    public void on(HandoffInput input, ClusterState cluster, Now now, Outputs<HandoffNotice> out) {
        switch (input) {
            case HandoffInput.Replied(var from, var reply) -> {
                if (round != null) {
                    round.onReply(from, reply, now, out);
                }
            }
            case HandoffInput.Answered(var from, SyncReply.ClocksShown(var correlation, var clocks))
            when correlation == checkCorrelation && from.equals(self.node()) -> onLocalClocks(clocks, cluster);
            case HandoffInput.Answered(var from, var reply) -> {
                if (round != null) {
                    round.onReply(from, reply, now, out);
                }
            }
            case HandoffInput.Ticked(var mayAct) -> tick(mayAct, cluster, now, out);
        }
        advance(cluster, now, out);
    }

    private void tick(boolean mayAct, ClusterState cluster, Now now, Outputs<HandoffNotice> out) {
        if (!isStarted) {
            isStarted = true;
            nextCheckNanos = now.nanos();
        }
        if (round != null) {
            round.tick(now, out);
        } else if (mayAct
                && duePartitions.isEmpty()
                && isCheckDue(cluster.partitionMap().epoch(), now)) {
            nextCheckNanos = now.nanosAfterMillis(settings.checkIntervalMillis());
            checkedEpoch = cluster.partitionMap().epoch();
            List<Integer> unownedPartitions = cluster.partitionMap().partitionsWithout(self.node());
            unownedPartitions.removeIf(cluster::isJoining);
            requestClocks(unownedPartitions, out);
        }
    }

    private boolean isCheckDue(long epoch, Now now) {
        // In the first epoch no replica has moved yet, so only a sloppy quorum can have left data here.
        boolean mayHoldUnownedData =
                epoch > 1 || settings.namespaces().current().hasSloppyNamespace();
        return mayHoldUnownedData && (epoch != checkedEpoch || now.hasReached(nextCheckNanos));
    }

    private void requestClocks(List<Integer> partitions, Outputs<HandoffNotice> out) {
        if (partitions.isEmpty()) {
            emptyEpoch = checkedEpoch;
        } else {
            checkCorrelation = correlations.next();
            out.send(self.node(), new SyncRequest.ShowClocks(checkCorrelation, partitions));
        }
    }

    /// Selects the partitions that need a round. A partition without rows may still need one, because the replicas
    /// may not have been told about events that the released rows had superseded.
    private void onLocalClocks(List<ReplicaClock> clocks, ClusterState cluster) {
        checkCorrelation = 0;
        duePartitions.clear();
        emptied.clear();
        for (ReplicaClock clock : clocks) {
            VersionVector confirmed = confirmedCounters.getOrDefault(clock.partition(), VersionVector.EMPTY);
            // A Merkle root of 0 means that the partition has no rows.
            if (clock.root() != 0 || !confirmed.dominates(WriterAccount.ceilingsOf(self, clock.clock()))) {
                duePartitions.add(clock);
            } else if (isLeaving(clock.partition(), cluster)) {
                emptied.put(clock.partition(), clock.epoch());
                waitCounts.remove(clock.partition());
            }
        }
        emptyEpoch = duePartitions.isEmpty() ? checkedEpoch : emptyEpoch;
    }

    private boolean isLeaving(int partition, ClusterState cluster) {
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
        return replicas.isInStage(Move.Stage.LEAVING) && self.node().equals(replicas.leaving());
    }

    private void advance(ClusterState cluster, Now now, Outputs<HandoffNotice> out) {
        if (round != null && round.isDone()) {
            HandoffRound finishedRound = round;
            round = null;
            if (finishedRound.hasAccountedForAll()) {
                confirmedCounters.put(finishedRound.partition(), finishedRound.accounted());
            }
            if (finishedRound.hasDroppedAll()) {
                // Check again at once, so that the emptied partition is reported and its move can finish.
                nextCheckNanos = now.nanos();
            }
        }
        while (round == null && !duePartitions.isEmpty()) {
            ReplicaClock clock = duePartitions.remove();
            List<NodeId> owners = reachableOwnersOf(clock.partition(), cluster);
            int replicas = cluster.replicasOf(clock.partition()).nodes().size();
            if (owners.size() >= settings.quorumOf(replicas) && clock.epoch() == cluster.epochOf(clock.partition())) {
                round = new HandoffRound(self, replicas, settings, clock, correlations);
                round.begin(
                        owners, modeOf(clock.partition(), cluster), confirmedCounters.get(clock.partition()), now, out);
            }
        }
    }

    /// Returns the reachable replicas of `partition`. In the joint stage of a move the leaving replica does not
    /// count, because the joining replica may already have caught up with it.
    private static List<NodeId> reachableOwnersOf(int partition, ClusterState cluster) {
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(partition);
        List<NodeId> owners = new ArrayList<>(replicas.nodes());
        owners.removeIf(owner -> !cluster.isReachable(owner)
                || (replicas.isInStage(Move.Stage.JOINT) && owner.equals(replicas.leaving())));
        return owners;
    }

    private HandoffRound.Mode modeOf(int partition, ClusterState cluster) {
        if (!isLeaving(partition, cluster)) {
            return HandoffRound.Mode.PUSH;
        }
        boolean mayWait = waitCounts.merge(partition, 1, Integer::sum) <= WAIT_ROUNDS_MAX;
        return mayWait ? HandoffRound.Mode.DROP_OR_WAIT : HandoffRound.Mode.DROP_OR_PUSH;
    }
}
