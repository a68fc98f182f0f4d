package io.murmur.sim.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap.ReplicaSet;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// The data path of one simulated process. It follows the quorum rules of `src/docs/internals/membership.md`, but each
/// exchange takes no time. There is no anti-entropy, so no extra copy hides a lost one.
final class ModelReplicas {

    private final RepairCluster cluster;
    private final RepairNode node;
    private final Volume volume;
    private final SplittableRandom random;
    private final int writeQuorum;
    private final Map<Integer, Long> caughtUp = new TreeMap<>();
    private final Map<Integer, Long> emptied = new TreeMap<>();

    ModelReplicas(RepairCluster cluster, RepairNode node, Volume volume, SplittableRandom random) {
        this.cluster = cluster;
        this.node = node;
        this.volume = volume;
        this.random = random;
        this.writeQuorum = cluster.options().writeQuorum();
    }

    /// Returns those of `nodes` that would reply to a request of the partition's epoch, in random order.
    private List<Volume> replying(List<NodeId> nodes, int partition, FormedCluster formed) {
        List<Volume> volumes = new ArrayList<>();
        for (RepairNode other : cluster.nodes()) {
            FormedCluster known = other.volume().formed;
            if (known != null
                    && nodes.contains(other.volume().node)
                    && other.isServing()
                    && cluster.areConnected(node, other)
                    && known.partitionMap().epochOf(partition)
                            == formed.partitionMap().epochOf(partition)) {
                volumes.add(other.volume());
            }
        }
        Collections.shuffle(volumes, random);
        return volumes;
    }

    /// Stores a write on a quorum, and returns whether that was possible.
    boolean write(int number, int partition, FormedCluster formed) {
        ReplicaSet set = formed.partitionMap().replicaSets().get(partition);
        List<Volume> before = replying(set.nodes(), partition, formed);
        List<Volume> after =
                set.isInStage(Move.Stage.JOINT) ? replying(set.nodesAfterMove(), partition, formed) : before;
        if (Math.min(before.size(), after.size()) < writeQuorum) {
            return false;
        }
        for (int index = 0; index < writeQuorum; index++) {
            before.get(index).rows.get(partition).set(number);
            after.get(index).rows.get(partition).set(number);
        }
        return true;
    }

    /// Does some of the work of the running moves, and returns all that is done.
    Steps.NodeProgress move(FormedCluster formed) {
        for (int partition = 0; partition < RepairCluster.PARTITIONS; partition++) {
            ReplicaSet set = formed.partitionMap().replicaSets().get(partition);
            if (random.nextInt(8) != 0) {
                continue;
            }
            if (volume.node.equals(set.nodeToCatchUp())
                    && fetch(partition, set.isInStage(Move.Stage.COPYING), formed)) {
                caughtUp.put(partition, set.epoch());
            } else if (set.isInStage(Move.Stage.LEAVING)
                    && volume.node.equals(set.leaving())
                    && handOver(partition, set, formed)) {
                emptied.put(partition, set.epoch());
            }
        }
        return new Steps.NodeProgress(new Moves.Done(caughtUp, emptied), 0, Steps.KeySearchResult.UNKNOWN);
    }

    /// Fetches the data that the volume has lost, if enough other replicas reply.
    void refill(FormedCluster formed) {
        volume.isFilling = !formed.partitionMap().partitionsOf(volume.node).stream()
                .allMatch(partition -> fetch(partition, false, formed));
    }

    private boolean fetch(int partition, boolean isFirstCopy, FormedCluster formed) {
        List<NodeId> sources = new ArrayList<>(formed.partitionMap().replicasOf(partition));
        int needed = isFirstCopy ? 1 : Quorums.intersecting(sources.size(), writeQuorum);
        sources.remove(volume.node);
        sources.removeAll(formed.lostNodes());
        List<Volume> replying = replying(sources, partition, formed);
        replying.stream()
                .limit(needed)
                .forEach(source -> volume.rows.get(partition).or(source.rows.get(partition)));
        return replying.size() >= Math.min(needed, sources.size());
    }

    private boolean handOver(int partition, ReplicaSet set, FormedCluster formed) {
        List<Volume> replying = replying(set.nodes(), partition, formed);
        int majority = Quorums.majorityOf(set.nodes().size());
        if (replying.size() < majority) {
            return false;
        }
        BitSet rows = volume.rows.get(partition);
        replying.stream()
                .limit(majority)
                .forEach(replica -> replica.rows.get(partition).or(rows));
        rows.clear();
        return true;
    }
}
