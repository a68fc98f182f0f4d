package io.murmur.server.http.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The result of an audit: whether the replicas of some partitions hold the same data. Immutable.
///
/// Ids, clocks, roots and digests are hexadecimal. The verdicts are, from good to bad: agreed; incomplete (the
/// answers agree, but some are missing, or there was not enough time); unsettled (clients write all the time);
/// damaged; different.
///
/// @param format version of this document
/// @param node the node that was asked
/// @param at when the audit ended, by the clock of that node, in ISO 8601
/// @param verdict the worst of all partitions, those of `raft` and `paxos` namespaces included
/// @param finished false if there was not enough time to verify everything
/// @param read whether each replica also read all its rows
/// @param rows number of rows read by all replicas together
/// @param bytes total size of their objects
/// @param agreementAgeSeconds time since the node that was asked last held the same data as a peer, the maximum
///     over all peers and partitions
/// @param byVerdict number of partitions by verdict
/// @param silent nodes that did not answer
/// @param declined nodes that refused to answer, and why
/// @param partitions those with differences or damage; all of them on request
/// @param cuts outages that the node has recorded, newest first, without their keys
/// @param led partitions of `raft` namespaces, which are in none of the numbers above; null if there are none, and
///     from older versions
/// @param paxos the same for `paxos` namespaces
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
        List<Partition> partitions,
        List<OutageDocument.Seen> cuts,
        @Nullable LedVerification led,
        @Nullable LedVerification paxos) {

    /// The version of the document that this program writes.
    public static final int FORMAT = 1;

    /// The best verdict.
    public static final String AGREED = "agreed";

    /// All answers agree, but some are missing.
    public static final String INCOMPLETE = "incomplete";

    public Verification {
        Objects.requireNonNull(verdict, "a verification has no verdict");
        byVerdict = Collections.unmodifiableMap(new TreeMap<>(byVerdict));
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableMap(new TreeMap<>(declined));
        partitions = List.copyOf(partitions);
        // Earlier versions do not contain outages.
        cuts = cuts == null ? List.of() : List.copyOf(cuts);
    }

    /// One partition.
    ///
    /// @param owners the last answer of each replica
    /// @param keys differing keys, up to a maximum number
    /// @param moreDamage number of damaged rows that are not in `damage`
    public record Partition(
            int partition,
            int firstSlot,
            int lastSlot,
            String verdict,
            List<Owner> owners,
            List<DifferingKey> keys,
            List<Damage> damage,
            long moreDamage) {
        public Partition {
            owners = List.copyOf(owners);
            keys = List.copyOf(keys);
            damage = List.copyOf(damage);
        }
    }

    /// The last answer of a replica.
    ///
    /// @param epoch of the partition in the partition map
    /// @param clock equal for equal clocks
    /// @param events number of events it has applied
    /// @param root of its Merkle tree
    public record Owner(String name, String id, long epoch, String clock, long events, String root) {}

    /// A differing key.
    ///
    /// @param digests of its object for each replica; empty text where it does not exist
    public record DifferingKey(String key, Map<String, String> digests) {
        public DifferingKey {
            digests = Collections.unmodifiableMap(new TreeMap<>(digests));
        }
    }

    /// A damaged row.
    ///
    /// @param what a description
    /// @param key null if a whole segment is damaged
    public record Damage(
            String owner,
            String what,
            int segment,
            @Nullable String key) {}
}
