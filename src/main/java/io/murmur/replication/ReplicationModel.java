package io.murmur.replication;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.metrics.NodeMetrics;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.NodeStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// One way of replicating data, as the rest of the node sees it. The implementations are [LeaderlessModel] and
/// [ConsensusModel]. The node calls all models through [ReplicationModels].
///
/// No method has a default implementation, so a new model does not compile until it implements every responsibility.
/// Implementations are thread-safe, and their queries do not block.
interface ReplicationModel extends AutoCloseable {

    /// Returns whether this model stores the keys of a namespace.
    boolean stores(Namespace namespace);

    // Durability and recovery.

    /// Returns a number that grows with every synced write and never decreases within one incarnation of the data
    /// directory. Other nodes remember the number in order to detect a disk that was rolled back.
    long durableProgress();

    /// Returns the value that [#durableProgress] had when this process opened the files.
    long openedProgress();

    /// Returns whether all local replicas have recovered from data loss. The rebuild of the node ends when all models
    /// return true.
    boolean isRebuilt();

    /// Returns whether the local replicas still have every write that they have acknowledged, as far as is known.
    /// Self-repair gives up no other node while this is false.
    boolean isIntact();

    /// Describes what the local replicas must still fetch before they count towards a quorum. The text is a verb
    /// phrase whose subject is the node. Returns null if the replicas are up to date, or if too few other replicas
    /// are available to fetch from. A starting node is not ready until all models return null.
    @Nullable
    String describeCatchUp();

    /// Lets each replica that has lost data continue with its remaining data, if it is the only replica of its
    /// partition. Called when the node is sure that its partition map is not an outdated one from a backup.
    void acceptLossOfSoleReplicas();

    /// Returns how many intact replicas of a partition are needed to rebuild another replica without `murmur
    /// recover`.
    int rebuildSourcesNeeded();

    /// Starts a recovery: an operator has declared all data directories lost, except those of the given nodes.
    void recover(Set<NodeId> survivors);

    /// Reports that the last recovery has refilled this node. The given nodes are the survivors of that recovery.
    /// Also called at each later start.
    void recovered(Set<NodeId> survivors);

    /// Returns the hybrid time of the newest write on this node, or 0 if there is no write.
    long newestWriteTime();

    /// Returns why this model makes no progress and needs a restart of the node, or null while it works.
    @Nullable
    String stuckReason();

    // Changes of membership.

    /// Called before the rest of the node adopts a later epoch.
    void prepareEpoch(FormedCluster nextEpoch, AgreedSettings agreedSettings) throws IOException;

    /// Called after the rest of the node has adopted a later epoch.
    void applyEpoch(FormedCluster nextEpoch);

    /// Returns the partitions in which this model has caught up, so that their moves may enter the next stage.
    ///
    /// @param epochsByPartition the partitions in which this node has to catch up, each with its epoch
    Set<Integer> caughtUpPartitions(Map<Integer, Long> epochsByPartition);

    // Reports for operators.

    /// Compares the replicas of the given partitions.
    ///
    /// @param checksRows whether each replica also reads and checks all its rows
    /// @param ticket 0, or a random number. A second call with the same number continues an unfinished comparison.
    /// @param unreachable the unreachable nodes, which are not asked
    CompletionStage<NodeView.AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> unreachable);

    /// Collects the state of a key from all its replicas. The key must be in a namespace that this model
    /// [stores][#stores].
    ///
    /// @param unreachable the unreachable nodes, which are not asked
    /// @param isLocal whether to treat all other nodes as unreachable and not to wait for a leader
    CompletionStage<NodeView.KeyState> explain(Key key, Set<NodeId> unreachable, boolean isLocal);

    /// Returns this model's part of the node's status.
    Status status();

    /// Returns the partitions in which writes to at least one namespace of this model fail because this node reaches
    /// too few replicas.
    Set<Integer> partitionsWithoutWriteQuorum();

    /// Registers the metrics of this model. Called once.
    void bindMetrics(NodeMetrics metrics);

    @Override
    void close() throws IOException;

    /// The statistics of one model, or the combined statistics of all models.
    ///
    /// @param storedBytes the approximate disk space that the rows use
    /// @param groups the state of the Raft and Paxos groups, or null if there are no groups
    record Status(
            NodeStatus.Keys keys,
            long storedBytes,
            NodeStatus.Integrity integrity,
            NodeStatus.@Nullable ConsensusPartitions groups) {

        Status plus(Status other) {
            NodeStatus.Integrity otherIntegrity = other.integrity;
            return new Status(
                    new NodeStatus.Keys(
                            keys.owned() + other.keys.owned(),
                            keys.ownedFirst() + other.keys.ownedFirst(),
                            keys.kept() + other.keys.kept()),
                    storedBytes + other.storedBytes,
                    new NodeStatus.Integrity(
                            Math.max(integrity.agreementAgeSeconds(), otherIntegrity.agreementAgeSeconds()),
                            Math.max(integrity.behindSeconds(), otherIntegrity.behindSeconds()),
                            Math.max(integrity.scrubAgeSeconds(), otherIntegrity.scrubAgeSeconds()),
                            integrity.flaws() + otherIntegrity.flaws()),
                    groups == null ? other.groups : groups);
        }
    }
}
