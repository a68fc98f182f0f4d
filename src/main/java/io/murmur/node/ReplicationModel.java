package io.murmur.node;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.metrics.NodeMetrics;
import io.murmur.node.settings.AgreedSettings;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.NodeStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// What a node needs from each way of replicating data. The node asks all models through [ReplicationModels].
///
/// No method has a default, so a new model does not compile until it handles every duty. Implementations are
/// thread-safe, and their queries do not block.
interface ReplicationModel extends AutoCloseable {

    /// Whether this model stores the keys of a namespace.
    boolean stores(Namespace namespace);

    /// Adds this model to the operations of clients, including those that list, count or flush all keys.
    ///
    /// @param others the operations of the models before this one; null for the first model
    ClientOperations operations(@Nullable ClientOperations others);

    // Durability and recovery.

    /// A number that grows with every synced write, and never falls within one incarnation of the data directory.
    /// Other nodes remember it, and so notice a disk that was rolled back.
    long durableProgress();

    /// The [#durableProgress] when this process opened the files.
    long openedProgress();

    /// Whether every replica here has recovered from a loss of data. The rebuild of the node ends when this is true
    /// for all models.
    boolean isRebuilt();

    /// What the replicas here still fetch before they count for a quorum, as a verb phrase. Null if they are up to
    /// date, and also if too few other replicas are available to fetch from. A starting node is not ready until
    /// this is null for all models.
    @Nullable
    String catchingUp();

    /// Lets replicas that have lost data, and are the only ones of their partitions, go on with what they have.
    /// Called when the node is sure that its map is not an old one from a backup.
    void acceptLossOfSoleReplicas();

    /// How many complete replicas of a partition can rebuild another one without `murmur recover`.
    int sourcesOfRebuild();

    /// An operator has declared all data directories lost but those of these nodes.
    void recover(Set<NodeId> left);

    /// The last recovery, which has left these nodes, has filled this one. Also called at each later start.
    void recovered(Set<NodeId> left);

    /// The hybrid time of the newest write on this node; 0 if there is none.
    long newestWrite();

    /// Why this model makes no progress and needs a restart of the node; null while it works.
    @Nullable
    String stuck();

    // Changes of membership.

    /// Called before the rest of the node adopts a later epoch.
    void prepare(FormedCluster later, AgreedSettings agreed) throws IOException;

    /// Called after the rest of the node has adopted a later epoch.
    void follow(FormedCluster later);

    /// The partitions whose moves may go on as far as this model is concerned.
    ///
    /// @param moving partitions in which this node has to catch up, each with its epoch
    Set<Integer> caughtUp(Map<Integer, Long> moving);

    // What operators see.

    /// Compares the replicas of some partitions, see [NodeView#verify].
    ///
    /// @param away unreachable nodes, which are not asked
    CompletionStage<NodeView.Audited> verify(List<Integer> partitions, boolean reads, long ticket, Set<NodeId> away);

    /// Asks all replicas of a key that this model [stores][#stores].
    ///
    /// @param away unreachable nodes, which are not asked
    /// @param isLocal whether all other nodes count as away, and no leader is waited for
    CompletionStage<NodeView.Explained> explain(Key key, Set<NodeId> away, boolean isLocal);

    /// This model's part of the node's status.
    Status status();

    /// The partitions of the map in which writes to some namespace of this model fail, because too few replicas are
    /// available to this node.
    Set<Integer> partitionsShort();

    /// Registers the metrics of this model. Called once.
    void bindMetrics(NodeMetrics metrics);

    @Override
    void close() throws IOException;

    /// The figures of one model, or the sum of all.
    ///
    /// @param storedBytes about how much disk space the rows take
    /// @param led null without Raft groups
    record Status(
            NodeStatus.Keys keys, long storedBytes, NodeStatus.Integrity integrity, NodeStatus.@Nullable Led led) {

        Status plus(Status other) {
            NodeStatus.Integrity theirs = other.integrity;
            return new Status(
                    new NodeStatus.Keys(
                            keys.owned() + other.keys.owned(),
                            keys.ownedFirst() + other.keys.ownedFirst(),
                            keys.kept() + other.keys.kept()),
                    storedBytes + other.storedBytes,
                    new NodeStatus.Integrity(
                            Math.max(integrity.agreementAgeSeconds(), theirs.agreementAgeSeconds()),
                            Math.max(integrity.behindSeconds(), theirs.behindSeconds()),
                            Math.max(integrity.scrubAgeSeconds(), theirs.scrubAgeSeconds()),
                            integrity.flaws() + theirs.flaws()),
                    led == null ? other.led : led);
        }
    }
}
