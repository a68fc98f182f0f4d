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
/// @param partitions sorted
/// @param silent nodes that did not answer
/// @param declined nodes that refused to answer, and why
/// @param finished false if there was not enough time to verify everything
public record AuditReport(
        List<Partition> partitions, List<NodeId> silent, SortedMap<NodeId, Refusal> declined, boolean finished) {

    /// Of an audit that had nothing to compare.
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
        /// Replicas hold different data, and writes on their way do not explain it.
        DIFFERENT
    }

    /// The last answer of a replica.
    ///
    /// @param clock digest of its clock: equal for equal clocks
    /// @param events number of events it has applied
    /// @param root of its Merkle tree
    public record Statement(NodeId replica, long epoch, long clock, long events, long root) {}

    /// A key whose object differs between replicas.
    ///
    /// @param digests of the object for each replica; null where it does not exist
    public record DifferingKey(Key key, SortedMap<NodeId, @Nullable Long> digests) {
        public DifferingKey {
            digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
        }
    }

    /// Damage at one replica.
    public record Found(NodeId replica, Flaw flaw) {}

    /// Amounts.
    ///
    /// @param rows read by all replicas together
    /// @param bytes total size of their objects
    /// @param moreFlaws found in addition to those listed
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

    /// The worst result of all partitions; [Verdict#AGREED] if there are none.
    public Verdict verdict() {
        return partitions.stream()
                .map(Partition::verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.AGREED);
    }
}
