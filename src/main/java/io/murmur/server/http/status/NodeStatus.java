package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.RefusedCommand;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The response to `GET /status`: the state of a node at one moment, and its view of the other nodes. Immutable.
///
/// Ids are hexadecimal strings, because JSON numbers cannot hold 64 bits. Times are given as durations, because the
/// clocks of nodes differ. Counters restart from 0 when the node starts.
///
/// @param format the format version of this document
/// @param cluster the settings of the cluster; null while the node is not in a cluster
/// @param members every member or configured node as this node sees it, including itself, sorted by name
/// @param partitions the availability of the partitions; null while the node is not in a cluster
/// @param droppedFrames the number of frames from other nodes that were dropped, by reason
/// @param integrity the state of the node's data; null while the node is not in a cluster
/// @param databases the state of the numbered databases; null while the node is not in a cluster, or if it runs an
///     older release
/// @param certificates the state of the certificates; null if the node does not use TLS or runs an older release
/// @param led the state of the `raft` and `paxos` partitions; null if there are no such namespaces, or if the node
///     runs an older release
/// @param blockedTransactions the blocked transactions; null if there are none, or if the node runs an older release
/// @param sizes the sizes and limits; null while the node is not in a cluster, or if it runs an older release
/// @param selfRepair what self-repair is doing; null if the node runs an older release
/// @param setAside the data that the node has set aside and no operator has deleted yet; null if there is none
/// @param failureDetection null while the node is not in a cluster, or if it runs an earlier release
/// @param refusedCommands the commands that leaderless namespaces have refused at this node in the last hour; null if
///     there are none
/// @param tuned the settings that were changed since the node started; null if there are none
/// @param links the links to other regions; null if there are none
/// @param backups null while the node is not in a cluster, or if it runs an older release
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
        @Nullable ConsensusPartitions led,
        @Nullable List<BlockedTransactions> blockedTransactions,
        @Nullable Sizes sizes,
        @Nullable SelfRepair selfRepair,
        @Nullable List<SetAsideData> setAside,
        @Nullable FailureDetection failureDetection,
        @Nullable List<Refused> refusedCommands,
        @Nullable List<TunedSetting> tuned,
        @Nullable List<LinkStatus> links,
        @Nullable Backups backups) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public NodeStatus {
        for (Object part : new Object[] {node, keys, traffic, disk, storage, clock}) {
            Objects.requireNonNull(part, "a part of the status is missing");
        }
        members = List.copyOf(members);
        droppedFrames = Collections.unmodifiableMap(new TreeMap<>(droppedFrames));
        blockedTransactions = blockedTransactions == null ? null : List.copyOf(blockedTransactions);
        setAside = setAside == null || setAside.isEmpty() ? null : List.copyOf(setAside);
        refusedCommands = refusedCommands == null || refusedCommands.isEmpty() ? null : List.copyOf(refusedCommands);
        tuned = tuned == null || tuned.isEmpty() ? null : List.copyOf(tuned);
        links = links == null || links.isEmpty() ? null : List.copyOf(links);
    }

    /// The node that returned this status.
    ///
    /// @param state `forming`, `recovering`, `ready`, `stopping` or `refused`
    /// @param detail a message that explains the state
    /// @param singlePort the plain port, for Redis clients without support for Redis Cluster; omitted if there is
    ///     none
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

    /// The settings that all nodes share, as far as this node knows them.
    ///
    /// @param owners the number of replicas of each partition (N)
    /// @param partitions the number of partitions (Q)
    /// @param overruled messages about settings in this node's configuration that differ from the cluster's, and so
    ///     have no effect. Older releases do not send this field.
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
    /// @param writeOwners the write quorum (W)
    /// @param readOwners the read quorum (R)
    /// @param protocol `active` (synchronous), `passive` (asynchronous), `raft` or `paxos`
    /// @param commit `two-phase` or `three-phase`; null if the namespace does not allow transactions across Raft
    ///     groups
    /// @param preferredLeaders the setting `leaders`: zones or node names, best first; null if the cluster chooses
    /// @param reads `stale`; null if reads are not stale by default
    /// @param maxStalenessSeconds the maximum age of a stale read; null if it is unbounded
    /// @param conditions `best-effort`; null if the setting is off
    public record Namespace(
            String name,
            int writeOwners,
            int readOwners,
            String protocol,
            boolean sloppy,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String commit,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<String> preferredLeaders,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String reads,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Double maxStalenessSeconds,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String conditions) {

        /// Returns whether reads or writes fail if only this many replicas of a partition, and this many nodes, are
        /// available. With a sloppy quorum, any node can substitute for a replica.
        public boolean lacksQuorumWith(int replicas, int nodes) {
            return (sloppy ? nodes : replicas) < Math.max(writeOwners, readOwners);
        }
    }

    /// A member, as seen by the node that returned this status.
    ///
    /// @param id the id of the member; null if the node has never heard from it
    /// @param address the host and port that other nodes connect to; empty while unknown
    /// @param redisDoor the host and port for Redis clients; empty while unknown
    /// @param httpDoor the host and port of the HTTP server; empty while unknown
    /// @param self whether the member is the node that returned this status
    /// @param reachable whether the node has heard from the member recently
    /// @param answers whether the member's replicas serve reads and acknowledge writes, according to its last
    ///     heartbeat; false if its data directory has lost data
    /// @param forSeconds how long the member has been reachable or unreachable
    /// @param pekko the member's state in the Pekko cluster. Reads and writes do not depend on it.
    /// @param heard the last report that arrived from the member by gossip; null if none has arrived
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
            @Nullable GossipReport heard) {}

    /// The last report that arrived from a node by gossip.
    ///
    /// @param ageSeconds a lower bound for the age of the report
    /// @param operationsPerSecond the rate of client operations on that node
    /// @param inFlight the number of client operations in progress on that node
    /// @param freeDiskBytes the free space on the disk of its data directory
    /// @param replicas a digest that is equal on nodes that have the same partitions and the same data
    /// @param roundTripSeconds the smoothed round-trip times to other nodes, by node name. In a large cluster, only
    ///     some nodes are included.
    public record GossipReport(
            double ageSeconds,
            long operationsPerSecond,
            long inFlight,
            long freeDiskBytes,
            long placementEpoch,
            long settingsVersion,
            String replicas,
            Map<String, Double> roundTripSeconds) {
        public GossipReport {
            roundTripSeconds = Collections.unmodifiableMap(new TreeMap<>(roundTripSeconds));
        }
    }

    /// The availability of the replicas of all partitions.
    ///
    /// A replica is available if its node is reachable and has not lost data. For the node that returned this
    /// status, being ready takes the place of being reachable.
    ///
    /// @param owned the number of partitions that have a replica on this node
    /// @param ownedFirst the number of partitions whose first replica is on this node
    /// @param byOwnersAvailable for each number of available replicas, how many partitions have that number
    /// @param withLostReplica the number of partitions with a replica on a node that was declared lost; null if
    ///     there are none
    /// @param each every partition; null unless the request asked for the list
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

        /// Returns the number of partitions that have fewer than `owners` available replicas.
        public int withFewerThan(int owners) {
            int count = 0;
            for (Map.Entry<Integer, Integer> entry : byOwnersAvailable.entrySet()) {
                count += entry.getKey() < owners ? entry.getValue() : 0;
            }
            return count;
        }
    }

    /// The replicas of one partition.
    ///
    /// @param owners the nodes of the replicas in order of preference, by name, or by id if the name is unknown
    /// @param available the number of available replicas
    public record Partition(int partition, long epoch, List<String> owners, int available) {
        public Partition {
            owners = List.copyOf(owners);
        }
    }

    /// The number of keys on this node that have a visible value. It is an estimate if `raft` namespaces have many
    /// keys.
    ///
    /// @param owned the keys in all partitions that have a replica on this node
    /// @param ownedFirst the keys in the partitions whose first replica is on this node. The sum over all nodes
    ///     counts each key once.
    /// @param kept the keys that this node stores for unreachable replicas of other partitions (hinted handoff)
    public record Keys(long owned, long ownedFirst, long kept) {}

    /// The load from this node's clients. The rates are averaged over ten seconds.
    public record Traffic(double readsPerSecond, double writesPerSecond, long inFlight, int connections) {}

    /// The file system of the data directory.
    ///
    /// @param hasRoom whether the free space is above the reserve, so that writes are accepted
    public record Disk(long freeBytes, long reserveBytes, boolean hasRoom) {}

    /// A directory with the data that a node had before it was declared lost.
    public record SetAsideData(String path, long bytes) {}

    /// The write counters of the storage engine.
    ///
    /// @param commits the number of writes to the database; each contains one or more requests
    /// @param commitSeconds the total time spent in those writes, including syncs
    public record Storage(long commits, long requests, long bytes, long syncs, double commitSeconds) {}

    /// The clock of this node, compared with the clocks of its peers.
    ///
    /// @param leadSeconds how far this clock is ahead of the others; negative if it is behind
    /// @param guardSeconds the difference at which the node refuses to create writes
    /// @param unsureSeconds the delay that is added to expiry because it is unclear which clock is right; null if
    ///     the clocks differ by less than `guardSeconds`
    public record Clock(
            double leadSeconds,
            double guardSeconds,
            @Nullable Double unsureSeconds) {}

    /// The state of the numbered databases.
    ///
    /// @param on whether clients can select databases other than 0
    /// @param supported whether all nodes of the cluster support numbered databases
    /// @param refused the programs that tried to select a database while databases were off, most recent first
    public record Databases(boolean on, boolean supported, List<RefusedProgram> refused) {
        public Databases {
            refused = List.copyOf(refused);
        }
    }

    /// A program whose `SELECT` of a numbered database was rejected. It probably continues to work in database 0.
    ///
    /// @param client the name of the program's connections or of its client library; empty if it sent neither
    public record RefusedProgram(
            String host, String user, String client, int database, long times, double lastSecondsAgo) {}

    /// A command that a leaderless namespace has refused.
    ///
    /// @param needs `best-effort-or-raft`, `raft` or `raft-together`
    public record Refused(String namespace, String command, String needs, long times, double lastSecondsAgo) {

        public static Refused of(RefusedCommand refused) {
            return new Refused(
                    refused.namespace(),
                    refused.command(),
                    refused.remedy().word(),
                    refused.times(),
                    refused.ageMillis() / 1e3);
        }
    }

    /// Indicators of whether this node's data is complete and undamaged.
    ///
    /// @param agreementAgeSeconds the time since this node last held the same data as a peer; the maximum over all
    ///     peers and partitions
    /// @param behindSeconds the age of the oldest `passive` write that another replica has not fetched; 0 if there
    ///     is none
    /// @param scrubAgeSeconds the time since all rows of a partition were last read; the maximum over all
    ///     partitions
    /// @param flaws the number of times that a damaged row or segment was read
    public record Integrity(double agreementAgeSeconds, double behindSeconds, double scrubAgeSeconds, long flaws) {}

    /// The state of the partitions of `raft` and `paxos` namespaces on this node.
    ///
    /// @param partitions the number of partitions that have a replica on this node
    /// @param fetching the number of those partitions that are incomplete on this node, and are fetching rows from
    ///     other replicas
    /// @param leads the number of partitions that this node believes it leads, by namespace
    /// @param leaders for each namespace, the number of local replicas that follow each leader, by the leader's
    ///     node id; null if the node runs an older release
    public record ConsensusPartitions(
            int partitions,
            int fetching,
            Map<String, Integer> leads,
            @Nullable Map<String, Map<String, Integer>> leaders) {}

    /// The two-phase transactions of one namespace that are waiting for the same coordinator.
    ///
    /// @param coordinator the name of the coordinator, or its id if the name is unknown
    /// @param oldestSeconds the time since this node learned of the oldest of these transactions
    public record BlockedTransactions(String coordinator, String namespace, int count, double oldestSeconds) {}

    /// The state of this node's TLS certificates.
    ///
    /// @param expirySeconds the time until the first of these expires: the node's certificate, an intermediate
    ///     certificate or the certificate authority. It is negative after that.
    /// @param errors messages about certificate files that this node rejects, and about a certificate in use that
    ///     others will reject
    /// @param warnings messages about certificates that expire soon
    public record Certificates(double expirySeconds, List<String> errors, List<String> warnings) {
        public Certificates {
            errors = List.copyOf(errors);
            warnings = List.copyOf(warnings);
        }
    }

    /// Returns whether a member has announced an orderly shutdown to this node, and has not started again.
    public boolean knowsPlannedStopOf(String member) {
        return failureDetection != null && failureDetection.stopping().contains(member);
    }
}
