package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The response to `GET /verify`: the result of an audit, which checks whether the replicas of some partitions hold
/// the same data. Immutable.
///
/// Ids, clocks, roots and digests are hexadecimal. The verdicts are, from best to worst:
///
/// - `agreed`: all replicas hold the same data.
/// - `incomplete`: the replies agree, but some replicas did not reply or the time ran out.
/// - `unsettled`: the replicas could not be compared, because clients kept writing.
/// - `damaged`: a replica has damaged rows.
/// - `different`: the replicas hold different data.
///
/// @param format the format version of this document
/// @param node the node that handled the request
/// @param at the time at which the audit ended, by that node's clock, in ISO 8601
/// @param verdict the worst verdict of any partition, including those of `raft` and `paxos` namespaces
/// @param finished false if the time ran out before everything was verified
/// @param read whether each replica also read all its rows
/// @param rows the total number of rows that the replicas read
/// @param bytes the total size of the objects in those rows
/// @param agreementAgeSeconds the time since the node last held the same data as a peer; the maximum over all peers
///     and partitions
/// @param byVerdict the number of partitions with each verdict
/// @param silent the nodes that did not reply
/// @param declined the nodes that declined the request, each with its reason
/// @param missingLinks one sentence for each known region that was not compared, because this one has no link with it.
///     The verdict is then `incomplete` at best
/// @param partitions the partitions whose verdict is not `agreed`, or all partitions if the request asked for them
/// @param cuts the outages that the node has recorded, newest first, without their conflicting keys
/// @param led the result for the `raft` namespaces, which the counts above do not include; null if there are no such
///     namespaces, or if the node runs an older release
/// @param paxos the result for the `paxos` namespaces, in the same form as `led`
public record Verification(
        int format,
        String node,
        String cluster,
        String at,
        double seconds,
        String verdict,
        boolean finished,
        boolean read,
        long rows,
        long bytes,
        double agreementAgeSeconds,
        Map<String, Integer> byVerdict,
        List<String> silent,
        Map<String, String> declined,
        List<String> missingLinks,
        List<Partition> partitions,
        List<OutageDocument.PeerOutage> cuts,
        @Nullable ConsensusVerification led,
        @Nullable ConsensusVerification paxos) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    /// The verdict if all replicas hold the same data.
    public static final String AGREED = "agreed";

    /// The verdict if all replies agree, but some are missing.
    public static final String INCOMPLETE = "incomplete";

    public Verification {
        Objects.requireNonNull(verdict, "a verification has no verdict");
        byVerdict = Collections.unmodifiableMap(new TreeMap<>(byVerdict));
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableMap(new TreeMap<>(declined));
        partitions = List.copyOf(partitions);
        // Documents from older releases do not contain outages or missing links.
        missingLinks = missingLinks == null ? List.of() : List.copyOf(missingLinks);
        cuts = cuts == null ? List.of() : List.copyOf(cuts);
    }

    /// The result for one leaderless partition.
    ///
    /// @param owners the last reply of each replica
    /// @param keys the keys that differ between replicas, up to a limit
    /// @param moreDamage the number of damaged rows that are not listed in `damage`
    public record Partition(
            int partition,
            int firstSlot,
            int lastSlot,
            String verdict,
            List<ReplicaState> owners,
            List<DifferingKey> keys,
            List<Damage> damage,
            long moreDamage) {
        public Partition {
            owners = List.copyOf(owners);
            keys = List.copyOf(keys);
            damage = List.copyOf(damage);
        }
    }

    /// The last reply of a replica.
    ///
    /// @param epoch the epoch of the partition in the replica's partition map
    /// @param clock a digest of the replica's partition clock; equal clocks have equal digests
    /// @param events the number of events that the replica has applied
    /// @param root the root hash of the replica's Merkle tree
    public record ReplicaState(String name, String id, long epoch, String clock, long events, String root) {}

    /// A key that differs between replicas.
    ///
    /// @param digests the digest of the key's object on each replica; an empty string if the replica does not have
    ///     the key
    public record DifferingKey(String key, Map<String, String> digests) {
        public DifferingKey {
            digests = Collections.unmodifiableMap(new TreeMap<>(digests));
        }
    }

    /// A damaged row or segment.
    ///
    /// @param owner the name of the node that has the damage
    /// @param what the kind of damage
    /// @param key the key of the row; null if a whole segment is damaged
    public record Damage(
            String owner,
            String what,
            int segment,
            @Nullable String key) {}
}
