package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The result of an audit.
///
/// @param partitions the result for each partition, sorted
/// @param silent the nodes that did not reply
/// @param declined the nodes that rejected a request, with the reason
/// @param finished false if there was not enough time to verify everything
public record AuditReport(
        List<Partition> partitions, List<NodeId> silent, SortedMap<NodeId, Refusal> declined, boolean finished) {

    /// The report of an audit that had nothing to compare.
    public static final AuditReport EMPTY = new AuditReport(List.of(), List.of(), new TreeMap<>(), true);

    public AuditReport {
        partitions = List.copyOf(partitions);
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableSortedMap(new TreeMap<>(declined));
    }

    /// The result for one partition, from good to bad.
    public enum Verdict {
        /// All replicas answered, and hold the same data.
        AGREED,
        /// The replicas that answered hold the same data. Others did not answer, or rows were not read, or there was
        /// not enough time.
        INCOMPLETE,
        /// The clocks of the replicas were never equal, because clients write all the time. Except for recent writes,
        /// no key differs.
        UNSETTLED,
        /// A replica has damaged rows.
        DAMAGED,
        /// Replicas hold different data, and writes in flight do not explain the difference.
        DIFFERENT
    }

    /// The last state that a replica reported.
    ///
    /// @param clock the digest of the replica's clock. Equal clocks have equal digests
    /// @param events the number of events that the replica has applied
    /// @param root the root of the replica's Merkle tree
    public record Statement(NodeId replica, long epoch, long clock, long events, long root) {}

    /// A key whose object differs between replicas.
    ///
    /// @param digests the digest of the object on each replica, or null for a replica that does not have it
    public record DifferingKey(Key key, SortedMap<NodeId, @Nullable Long> digests) {
        public DifferingKey {
            digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
        }
    }

    /// Damage at one replica.
    public record Found(NodeId replica, Flaw flaw) {}

    /// The totals of the row check.
    ///
    /// @param rows the number of rows that all replicas have read together
    /// @param bytes the total size of their objects
    /// @param moreFlaws the number of flaws that were found but are not listed
    public record Counts(long rows, long bytes, long moreFlaws) {}

    /// The result for one partition.
    public record Partition(
            int partition,
            Verdict verdict,
            List<Statement> statements,
            List<DifferingKey> keys,
            List<Found> flaws,
            Counts counts) {
        public Partition {
            statements = List.copyOf(statements);
            keys = List.copyOf(keys);
            flaws = List.copyOf(flaws);
        }
    }

    /// Returns the worst verdict of all partitions, or [Verdict#AGREED] if there are none.
    public Verdict verdict() {
        return partitions.stream()
                .map(Partition::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.AGREED);
    }
}
