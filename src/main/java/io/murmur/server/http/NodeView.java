package io.murmur.server.http;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterId;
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
import io.murmur.server.http.status.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What this node knows of itself and of other nodes. Implemented by the node. Thread-safe and cheap. Only
/// [#verify], [#explain] and [#cutsWithFates] ask other nodes or read from the disk.
public interface NodeView {

    /// The states of a node, in order.
    enum State {
        /// It belongs to no cluster yet, and waits for the other configured nodes.
        FORMING,
        /// It reads its data directory.
        RECOVERING,
        /// It serves.
        READY,
        /// It was told to stop, and finishes running operations.
        STOPPING,
        /// It will not serve. An operator has to act.
        REFUSED
    }

    /// Whether a node serves.
    ///
    /// @param detail what it waits for, or why it refuses and what to do, as a sentence
    record Readiness(State state, String detail) {

        public boolean isReady() {
            return state == State.READY;
        }
    }

    /// The identity of this node.
    ///
    /// @param name its configured name
    /// @param boot number of this start
    /// @param version of Murmur
    record Identity(String name, NodeId id, long incarnation, long boot, String version) {}

    /// The settings that all nodes of a cluster share.
    ///
    /// @param settingsVersion rises with every change of the namespaces
    /// @param overruled sentences about settings in this node's configuration that differ and have no effect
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

    /// The port for Redis clients without support for Redis Cluster; 0 if there is none.
    int singlePort();

    /// A configured node or member, this one included.
    ///
    /// @param id null if it was never heard of
    /// @param address host and port for other nodes; empty while unknown
    /// @param redisServer host and port for Redis clients; empty while unknown
    /// @param httpServer host and port of its HTTP server; empty while unknown
    /// @param reachable whether this node has heard of it recently; always true for this node
    /// @param answers whether its replicas answer and acknowledge, according to its last heartbeat; false if its
    ///     data directory lost data
    /// @param forMillis how long that has been so
    /// @param pekko its state in the Pekko cluster in lower case, "none" if it is not a member
    /// @param heard its last report by gossip; null if none has arrived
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
            NodeStatus.@Nullable Heard heard) {}

    /// The result of an audit, and how long ago this node last held the same data as all its peers.
    ///
    /// @param led what the comparison of `raft` partitions has come to
    record Audited(AuditReport report, List<LedPartition> led, double seconds, double agreementAgeSeconds) {
        public Audited {
            led = List.copyOf(led);
        }

        /// The results of two replication models together. Only one of them compares leaderless partitions.
        public Audited plus(Audited other) {
            return new Audited(
                    other.report.equals(AuditReport.EMPTY) ? report : other.report,
                    Stream.concat(led.stream(), other.led.stream()).toList(),
                    Math.max(seconds, other.seconds),
                    Math.max(agreementAgeSeconds, other.agreementAgeSeconds));
        }
    }

    /// A partition of a `raft` or `paxos` namespace.
    ///
    /// @param home the partition of the map whose replicas it has
    record LedPartition(Namespace namespace, int home, ComparedReplicas found) {}

    /// Asks all replicas of some partitions whether they hold the same data. Does not block; takes seconds.
    ///
    /// @param partitions of this node's cluster
    /// @param reads whether each replica also reads all its rows
    /// @param ticket 0, or a random number with which the same call continues an unfinished comparison
    /// @return fails with [io.murmur.leaderless.audit.AuditRefused], whose message is for users
    CompletionStage<Audited> verify(List<Integer> partitions, boolean reads, long ticket);

    /// Asks all replicas of a key what they know of it. Does not block; takes one round trip.
    ///
    /// @param isLocal whether to ask only the replica of this node, and to wait for no leader
    /// @return fails with [io.murmur.leaderless.audit.AuditRefused], whose message is for users
    CompletionStage<Explained> explain(Key key, boolean isLocal);

    /// What the replicas know of a key.
    sealed interface Explained {}

    /// A key of a leaderless namespace.
    record MergedKey(KeyReport report) implements Explained {}

    /// A key of a `raft` or `paxos` namespace.
    ///
    /// @param home the partition of the map whose replicas it has
    record LedKey(int home, ShownKey shown) implements Explained {}

    /// An outage, and the current state of its conflicting keys.
    ///
    /// @param fates in the order of the keys
    record SeenCut(Outage outage, List<ConflictOutcome> fates) {
        public SeenCut {
            fates = List.copyOf(fates);
        }
    }

    /// The outages that this node has recorded, newest first. Reads the rows of conflicting keys. Does not block.
    CompletionStage<List<SeenCut>> cutsWithFates();

    /// The outages that this node has recorded.
    OutageHistory cuts();

    Readiness readiness();

    /// Why this node makes no progress and has to be restarted; null while it works.
    @Nullable
    String stuck();

    Identity identity();

    long uptimeMillis();

    /// Null while this node belongs to no cluster.
    @Nullable
    Agreement agreement();

    List<Member> members();

    NodeStatus.Keys keys();

    NodeStatus.Traffic traffic();

    /// What clients have done recently. A call starts sampling, or keeps it running.
    Activity activity();

    /// Frames dropped since the start, by reason, including reasons that never occurred.
    Map<String, Long> droppedFrames();

    NodeStatus.Disk disk();

    NodeStatus.Storage storage();

    NodeStatus.Clock clock();

    /// The time that decides whether values have expired, in milliseconds since 1970.
    long wallMillis();

    /// Null while this node belongs to no cluster.
    NodeStatus.@Nullable Integrity integrity();

    /// Null while this node belongs to no cluster, or if there are no `raft` namespaces.
    NodeStatus.@Nullable Led led();

    /// Null while this node belongs to no cluster.
    NodeStatus.@Nullable Databases databases();

    /// Switches the numbered databases of the cluster on, for good.
    ///
    /// @return false if not all nodes support them
    boolean switchDatabasesOn();

    /// Null while this node belongs to no cluster.
    @Nullable
    TransactionService transactions();

    /// Null if this node encrypts nothing.
    NodeStatus.@Nullable Certificates certificates();
}
