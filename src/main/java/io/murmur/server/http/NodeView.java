package io.murmur.server.http;

import io.murmur.cluster.load.ClusterLoad;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.outage.ConflictOutcome;
import io.murmur.leaderless.outage.Outage;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Activity;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Sizes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The HTTP server's view of the node: what the node knows about itself and about the other nodes. The `node` package
/// implements this interface.
///
/// All methods are thread-safe. Most are cheap: only [#verify], [#explain] and [#outagesWithConflicts] contact other
/// nodes or read from the disk.
public interface NodeView {

    /// The states of a node, in the order in which it passes through them.
    enum State {
        /// The node is not in a cluster yet, and waits for the other configured nodes.
        FORMING,
        /// The node is reading its data directory.
        RECOVERING,
        /// The node serves requests.
        READY,
        /// The node was asked to stop, and is finishing the operations in flight.
        STOPPING,
        /// The node refuses to serve until an operator intervenes.
        REFUSED
    }

    /// Whether a node serves requests.
    ///
    /// @param detail a message that says what the node is waiting for, or why it refuses to serve and what to do
    record Readiness(State state, String detail) {

        public boolean isReady() {
            return state == State.READY;
        }
    }

    /// The identity of this node.
    ///
    /// @param name the configured name of the node
    /// @param boot the number that identifies this start of the node
    /// @param version the version of Murmur
    record Identity(String name, NodeId id, long incarnation, long boot, String version) {}

    /// The settings that all nodes of a cluster have agreed on.
    ///
    /// @param settingsVersion a number that increases with every change of the namespaces
    /// @param overruled messages about settings in this node's configuration that differ from the cluster's, and so
    ///     have no effect
    record Agreement(
            ClusterId cluster,
            long settingsVersion,
            PartitionMap partitionMap,
            Namespaces namespaces,
            List<String> overruled) {
        public Agreement {
            overruled = List.copyOf(overruled);
        }
    }

    /// The distances between the nodes, and the places of the replicas and leaders.
    ///
    /// @param zones the zone of each member; empty if it has none
    /// @param isUpgraded whether all members are known to support the placement of leaders, shortcuts and local
    ///     reads
    /// @param groups the groups of all `raft` and `paxos` namespaces
    record Geography(Map<NodeId, String> zones, LinkTimes linkTimes, boolean isUpgraded, List<Group> groups) {

        /// The geography of a node that is not in a cluster.
        public static final Geography UNKNOWN = new Geography(Map.of(), LinkTimes.NONE, false, List.of());

        public Geography {
            zones = Map.copyOf(zones);
            groups = List.copyOf(groups);
        }
    }

    /// A group of a namespace.
    ///
    /// @param voters the replicas, in the order in which they should lead or propose
    /// @param leader the leader that this node's replica follows; null if there is no such replica or leader
    record Group(
            String namespace, List<NodeId> voters, @Nullable NodeId leader) {
        public Group {
            voters = List.copyOf(voters);
        }
    }

    Geography geography();

    /// Returns the plain port, which serves Redis clients without support for Redis Cluster, or 0 if there is none.
    int singlePort();

    /// A member of the cluster or a configured node. This node is listed too.
    ///
    /// @param id the id of the node; null if this node has never heard from it
    /// @param address the host and port that other nodes connect to; empty while unknown
    /// @param redisServer the host and port for Redis clients; empty while unknown
    /// @param httpServer the host and port of the HTTP server; empty while unknown
    /// @param reachable whether this node has heard from the node recently; always true for this node
    /// @param answers whether the node's replicas serve reads and acknowledge writes, according to its last
    ///     heartbeat; false if its data directory has lost data
    /// @param forMillis how long the node has been reachable or unreachable
    /// @param pekko the node's state in the Pekko cluster, in lower case; "none" if it is not a member of the Pekko
    ///     cluster
    /// @param lastReport the last report that arrived from the node by gossip; null if none has arrived
    record Member(
            @Nullable NodeId id,
            String name,
            String address,
            String redisServer,
            String httpServer,
            boolean reachable,
            boolean answers,
            long forMillis,
            String pekko,
            NodeStatus.@Nullable GossipReport lastReport) {}

    /// The result of an audit, which compares the replicas of some partitions.
    ///
    /// @param report the result for the leaderless partitions
    /// @param consensusPartitions the results for the partitions of `raft` and `paxos` namespaces
    /// @param seconds the duration of the audit
    /// @param agreementAgeSeconds the time since this node last held the same data as all its peers
    record AuditResult(
            AuditReport report,
            List<ConsensusPartition> consensusPartitions,
            double seconds,
            double agreementAgeSeconds) {
        public AuditResult {
            consensusPartitions = List.copyOf(consensusPartitions);
        }

        /// Combines the results of two replication models, such as leaderless and Raft. At most one of the two
        /// results has a report on leaderless partitions, and that report is kept.
        public AuditResult plus(AuditResult other) {
            return new AuditResult(
                    other.report.equals(AuditReport.EMPTY) ? report : other.report,
                    Stream.concat(consensusPartitions.stream(), other.consensusPartitions.stream())
                            .toList(),
                    Math.max(seconds, other.seconds),
                    Math.max(agreementAgeSeconds, other.agreementAgeSeconds));
        }
    }

    /// The result of comparing the replicas of one partition of a `raft` or `paxos` namespace.
    ///
    /// @param partition the partition in the partition map whose nodes hold the replicas
    record ConsensusPartition(Namespace namespace, int partition, ComparedReplicas comparison) {}

    /// Checks whether all replicas of some partitions hold the same data. This takes seconds, but the method does not
    /// block.
    ///
    /// @param partitions the numbers of the partitions to check
    /// @param readRows whether each replica also reads all its rows
    /// @param ticket 0, or a random number; repeating the call with the same number continues an unfinished
    ///     comparison
    /// @param silent the nodes that are not asked, besides the unreachable ones
    /// @return the result, or a failure with [io.murmur.leaderless.audit.AuditRefused], whose message is meant for
    ///     users
    CompletionStage<AuditResult> verify(List<Integer> partitions, boolean readRows, long ticket, Set<NodeId> silent);

    /// Fetches the state of a key from all its replicas. This takes one round trip, but the method does not block.
    ///
    /// @param isLocal whether to query only this node's replica, without waiting for a leader
    /// @return the result, or a failure with [io.murmur.leaderless.audit.AuditRefused], whose message is meant for
    ///     users
    CompletionStage<KeyState> explain(Key key, boolean isLocal);

    /// Returns the service that lists keys, or null while this node is not in a cluster.
    @Nullable
    KeyListing keyListing();

    /// The state of a key on its replicas.
    sealed interface KeyState {}

    /// The state of a leaderless key.
    record LeaderlessKey(KeyReport report) implements KeyState {}

    /// The state of a `raft` or `paxos` key.
    ///
    /// @param partition the partition in the partition map whose nodes hold the replicas
    /// @param voters the replicas of the key's group, with the preferred leader or proposer first
    record ConsensusKey(int partition, List<NodeId> voters, ShownKey shown) implements KeyState {}

    /// An outage, with the current state of the keys that were written on both sides of it. An outage is a period
    /// in which this node could not reach a peer.
    ///
    /// @param conflictOutcomes the current state of each conflicting key, in the order of the outage's keys
    record OutageWithConflicts(Outage outage, List<ConflictOutcome> conflictOutcomes) {
        public OutageWithConflicts {
            conflictOutcomes = List.copyOf(conflictOutcomes);
        }
    }

    /// Returns the outages that this node has recorded, newest first. Reads the rows of their conflicting keys, but
    /// does not block.
    CompletionStage<List<OutageWithConflicts>> outagesWithConflicts();

    /// Returns the outages that this node has recorded.
    OutageHistory outages();

    Readiness readiness();

    /// Returns the reason why this node makes no progress and must be restarted, or null while it works.
    @Nullable
    String stuckReason();

    Identity identity();

    long uptimeMillis();

    /// Returns the settings of the cluster, or null while this node is not in a cluster.
    @Nullable
    Agreement agreement();

    List<Member> members();

    NodeStatus.Keys keys();

    /// Returns the sizes of namespaces and databases, or null while this node is not in a cluster.
    @Nullable
    Sizes sizes();

    NodeStatus.Traffic traffic();

    /// Returns the recent activity of clients. Each call starts command sampling or keeps it running.
    Activity activity();

    /// What this node knows of all nodes, for the dashboard.
    ///
    /// @param featureLevels the highest level that each member's release supports, by name, as far as known
    record ClusterFigures(ClusterLoad load, Map<String, Integer> featureLevels) {}

    /// Returns what this node knows of the backups, or null while it is not in a cluster.
    @Nullable
    Backups backups();

    /// Returns the figures of all nodes, or null while this node is not in a cluster.
    ///
    /// @param wantsSamples whether all nodes should start command sampling or keep it running
    @Nullable
    ClusterFigures clusterFigures(boolean wantsSamples);

    /// Returns the number of frames dropped since the node started, by reason. Every reason has an entry, even if its
    /// count is 0.
    Map<String, Long> droppedFrames();

    NodeStatus.Disk disk();

    NodeStatus.Storage storage();

    NodeStatus.Clock clock();

    /// Returns the state of the failure detector, or null while the node is not in a cluster.
    @Nullable
    FailureDetection failureDetection();

    /// Returns the time that decides whether values have expired, in milliseconds since 1970.
    long wallMillis();

    /// Returns the state of this node's data, or null while the node is not in a cluster.
    NodeStatus.@Nullable Integrity integrity();

    /// Returns the state of the `raft` and `paxos` partitions. Returns null while this node is not in a cluster, or
    /// if there are no such namespaces.
    NodeStatus.@Nullable ConsensusPartitions consensusPartitions();

    /// Returns the state of the numbered databases, or null while this node is not in a cluster.
    NodeStatus.@Nullable Databases databases();

    /// Returns the commands that leaderless namespaces have recently refused at this node.
    List<RefusedCommand> refusedCommands();

    /// Returns the commands that the other nodes have reported as refused.
    List<RefusedCommand> refusedAtOtherNodes();

    /// Returns the settings that were changed on this node since its start.
    List<TunedSetting> tuned();

    /// Returns the links to other regions.
    List<LinkStatus> links();

    /// Returns the nodes of the linked clusters, each named `link/node`.
    Map<NodeId, String> linkedNames();

    /// Returns the changed settings that the other nodes have reported, by the name of the node.
    Map<String, List<TunedSetting>> tunedAtOtherNodes();

    /// Enables the numbered databases of the cluster. This cannot be undone.
    ///
    /// @return false if some nodes do not support them
    boolean enableDatabases();

    /// Returns the service for blocked transactions, or null while this node is not in a cluster.
    @Nullable
    TransactionService transactions();

    /// Returns the state of this node's certificates, or null if the node does not use TLS.
    NodeStatus.@Nullable Certificates certificates();

    /// Returns what self-repair is doing, or null if that is unknown.
    @Nullable
    SelfRepair selfRepair();

    /// Returns the data that this node has set aside, oldest first.
    List<NodeStatus.SetAsideData> setAside();
}
