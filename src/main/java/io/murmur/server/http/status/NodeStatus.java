package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The state of a node at one moment, and how it sees the other nodes. Immutable.
///
/// Ids are hexadecimal text, since JSON numbers do not have 64 bits. Times are durations, since the clocks of nodes
/// differ. Counters start with the node.
///
/// @param format version of this document
/// @param cluster null while the node belongs to none
/// @param members every configured node or member as this node sees it, itself included, sorted by name
/// @param partitions null while the node belongs to no cluster
/// @param droppedFrames dropped frames of other nodes, by reason
/// @param integrity null while the node belongs to no cluster
/// @param databases null while the node belongs to no cluster, and from older versions
/// @param certificates null if the node encrypts nothing, and from older versions
/// @param led null if there are no `raft` namespaces, and from older versions
/// @param blockedTransactions null if there are none, and from older versions
public record NodeStatus(
        int format,
        Self node,
        @Nullable Cluster cluster,
        List<Member> members,
        @Nullable Partitions partitions,
        Keys keys,
        Traffic traffic,
        Map<String, Long> droppedFrames,
        Disk disk,
        Storage storage,
        Clock clock,
        @Nullable Integrity integrity,
        @Nullable Databases databases,
        @Nullable Certificates certificates,
        @Nullable Led led,
        @Nullable List<BlockedTransactions> blockedTransactions) {

    /// The version of the document that this program writes.
    public static final int FORMAT = 1;

    public NodeStatus {
        for (Object part : new Object[] {node, keys, traffic, disk, storage, clock}) {
            Objects.requireNonNull(part, "a part of the status is missing");
        }
        members = List.copyOf(members);
        droppedFrames = Collections.unmodifiableMap(new TreeMap<>(droppedFrames));
        blockedTransactions = blockedTransactions == null ? null : List.copyOf(blockedTransactions);
    }

    /// The node that was asked.
    ///
    /// @param state forming, recovering, ready, stopping or refused
    /// @param detail a sentence about the state
    /// @param singlePort port for Redis clients without support for Redis Cluster; left out if there is none
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Self(
            String name,
            String id,
            String incarnation,
            String boot,
            String version,
            String state,
            String detail,
            double uptimeSeconds,
            @Nullable Integer singlePort) {

        public boolean isReady() {
            return state.equals("ready");
        }
    }

    /// The settings that all nodes share, as far as this node knows.
    ///
    /// @param owners N, the number of replicas of each partition
    /// @param partitions Q, the number of partitions
    /// @param overruled sentences about settings in this node's configuration that differ and have no effect; null
    ///     from older versions
    public record Cluster(
            String id,
            long settingsVersion,
            long placementEpoch,
            int owners,
            int partitions,
            List<Namespace> namespaces,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<String> overruled) {
        public Cluster {
            namespaces = List.copyOf(namespaces);
            overruled = overruled == null ? List.of() : List.copyOf(overruled);
        }
    }

    /// The settings of a namespace.
    ///
    /// @param writeOwners W, the write quorum
    /// @param readOwners R, the read quorum
    /// @param protocol active (synchronous), passive (asynchronous), raft or paxos
    /// @param commit two-phase or three-phase; null if the namespace has no transactions across Raft groups
    public record Namespace(
            String name,
            int writeOwners,
            int readOwners,
            String protocol,
            boolean sloppy,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String commit) {}

    /// A node as the one that was asked sees it.
    ///
    /// @param id null if it was never heard of
    /// @param address host and port for other nodes; this and the following addresses are empty while unknown
    /// @param self whether it is the node that was asked
    /// @param reachable whether it was heard of recently
    /// @param answers whether its replicas answer and acknowledge, according to its last heartbeat; false if its
    ///     data directory lost data
    /// @param forSeconds how long that has been so
    /// @param pekko its state in the Pekko cluster, on which no read or write depends
    /// @param heard its last report by gossip; null if none has arrived
    public record Member(
            String name,
            @Nullable String id,
            String address,
            String redisDoor,
            String httpDoor,
            boolean self,
            boolean reachable,
            boolean answers,
            double forSeconds,
            String pekko,
            @Nullable Heard heard) {}

    /// The last report of a node by gossip.
    ///
    /// @param ageSeconds minimum age of the report
    /// @param operationsPerSecond of its clients
    /// @param inFlight running operations of its clients
    /// @param freeDiskBytes free space for its data directory
    /// @param replicas a digest that is equal for nodes with the same partitions and the same data
    /// @param roundTripSeconds smoothed round trip times by node name; only some if there are many nodes
    public record Heard(
            double ageSeconds,
            long operationsPerSecond,
            long inFlight,
            long freeDiskBytes,
            long placementEpoch,
            long settingsVersion,
            String replicas,
            Map<String, Double> roundTripSeconds) {
        public Heard {
            roundTripSeconds = Collections.unmodifiableMap(new TreeMap<>(roundTripSeconds));
        }
    }

    /// The partitions, and how many of their replicas are available.
    ///
    /// A replica is available if its node is reachable and has not lost data. That of the node that was asked is
    /// available if the node is ready.
    ///
    /// @param owned partitions with a replica on this node
    /// @param ownedFirst those of them whose first replica it is
    /// @param byOwnersAvailable number of partitions by number of available replicas
    /// @param withLostReplica partitions with a replica on a node that was declared lost; null if there are none
    /// @param each listed only on request
    public record Partitions(
            int owned,
            int ownedFirst,
            Map<Integer, Integer> byOwnersAvailable,
            @Nullable Integer withLostReplica,
            @Nullable List<Partition> each) {
        public Partitions {
            byOwnersAvailable = Collections.unmodifiableMap(new TreeMap<>(byOwnersAvailable));
            each = each == null ? null : List.copyOf(each);
        }

        /// Number of partitions with fewer than `owners` available replicas.
        public int withFewerThan(int owners) {
            int count = 0;
            for (Map.Entry<Integer, Integer> entry : byOwnersAvailable.entrySet()) {
                count += entry.getKey() < owners ? entry.getValue() : 0;
            }
            return count;
        }
    }

    /// One partition.
    ///
    /// @param owners names of its replicas, preferred first; ids if the names are unknown
    public record Partition(int partition, long epoch, List<String> owners, int available) {
        public Partition {
            owners = List.copyOf(owners);
        }
    }

    /// Keys on this node with a visible value. Where `raft` namespaces have many, it is an estimate.
    ///
    /// @param owned in all partitions with a replica on this node
    /// @param ownedFirst in those whose first replica it is: the sum over all nodes counts each key once
    /// @param kept for unreachable replicas of other partitions (hinted handoff)
    public record Keys(long owned, long ownedFirst, long kept) {}

    /// Load from clients of this node, averaged over ten seconds.
    public record Traffic(double readsPerSecond, double writesPerSecond, long inFlight, int connections) {}

    /// The file system of the data directory.
    ///
    /// @param hasRoom whether writes are accepted: free space is above the reserve
    public record Disk(long freeBytes, long reserveBytes, boolean hasRoom) {}

    /// The database.
    ///
    /// @param commits writes to the database, each for one or more requests
    /// @param commitSeconds time spent in them, including syncs
    public record Storage(long commits, long requests, long bytes, long syncs, double commitSeconds) {}

    /// The clock of this node compared with those of its peers.
    ///
    /// @param leadSeconds how far it is ahead of the others; negative if it is behind
    /// @param guardSeconds difference at which the node refuses to create writes
    /// @param unsureSeconds how much later values expire if it is unclear which clock is right; null within the
    ///     guard
    public record Clock(
            double leadSeconds,
            double guardSeconds,
            @Nullable Double unsureSeconds) {}

    /// The numbered databases.
    ///
    /// @param on whether clients can select others than 0
    /// @param supported whether all nodes of the cluster support them
    /// @param refused programs that selected one while they were off, the latest first
    public record Databases(boolean on, boolean supported, List<RefusedProgram> refused) {
        public Databases {
            refused = List.copyOf(refused);
        }
    }

    /// A program that selected a numbered database, was refused, and probably works in database 0.
    ///
    /// @param client name of its connections, or of its client library; empty if it told neither
    public record RefusedProgram(
            String host, String user, String client, int database, long times, double lastSecondsAgo) {}

    /// Whether the data of this node is complete and undamaged.
    ///
    /// @param agreementAgeSeconds time since this node last held the same data as a peer, the maximum over all
    ///     peers and partitions
    /// @param behindSeconds age of the oldest asynchronous write that another replica has not fetched; 0 if there
    ///     is none
    /// @param scrubAgeSeconds time since all rows of a partition were last read, the maximum over all partitions
    /// @param flaws damaged rows and segments, counted each time one is read
    public record Integrity(double agreementAgeSeconds, double behindSeconds, double scrubAgeSeconds, long flaws) {}

    /// The partitions of `raft` and `paxos` namespaces.
    ///
    /// @param partitions with a replica on this node
    /// @param fetching those of them whose rows are not complete here, and are fetched from other replicas
    /// @param leads how many partitions of each namespace this node leads, as far as it knows
    /// @param leaders for each namespace, how many of the partitions here follow which leader, by the id of its
    ///     node; null from older versions
    public record Led(
            int partitions,
            int fetching,
            Map<String, Integer> leads,
            @Nullable Map<String, Map<String, Integer>> leaders) {}

    /// The two-phase transactions of one namespace that wait for the same coordinator.
    ///
    /// @param coordinator the name of that node; its id if the name is unknown
    /// @param oldestSeconds time since this node heard of the first of them
    public record BlockedTransactions(String coordinator, String namespace, int count, double oldestSeconds) {}

    /// The certificates of this node.
    ///
    /// @param expirySeconds until the own certificate, an intermediate one or its authority expires; negative
    ///     afterwards
    /// @param errors sentences about files that are refused, and about a certificate in use that others refuse
    /// @param warnings sentences about certificates that expire soon
    public record Certificates(double expirySeconds, List<String> errors, List<String> warnings) {
        public Certificates {
            errors = List.copyOf(errors);
            warnings = List.copyOf(warnings);
        }
    }
}
