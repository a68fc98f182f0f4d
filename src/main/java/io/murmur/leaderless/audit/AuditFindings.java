package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport.DifferingKey;
import io.murmur.leaderless.audit.AuditReport.Found;
import io.murmur.leaderless.audit.AuditReport.Statement;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The intermediate results of an audit. Mutable, owned by one [Audit].
final class AuditFindings {

    /// Maximum number of flaws kept for a partition.
    private static final int FLAWS_MAX = 64;

    private final AuditPlan plan;
    private final SortedMap<Integer, PartitionFindings> partitionFindings = new TreeMap<>();
    private final SortedMap<NodeId, Refusal> declined = new TreeMap<>();

    /// The results of one partition.
    static final class PartitionFindings {
        private final int partition;
        private final SortedMap<NodeId, Statement> statements = new TreeMap<>();
        private final List<Found> flaws = new ArrayList<>();
        /// The keys that a replica could not merge lately. They may have been repaired since.
        private final List<Found> oversized = new ArrayList<>();

        private List<DifferingKey> keys = List.of();
        /// The verdict so far. A partition counts as different until its replicas have reported equal data.
        private Verdict verdict = Verdict.DIFFERENT;
        private boolean isChanging;
        private boolean isUnread;
        private boolean isSearchDone;
        private long omittedFlaws;
        private long rows;
        private long bytes;

        PartitionFindings(int partition) {
            this.partition = partition;
        }

        int partition() {
            return partition;
        }

        /// Records the clock that a replica reported. If the replica reported a different clock before, clients
        /// are writing to the partition.
        void recordStatement(Statement statement) {
            Statement previous = statements.put(statement.replica(), statement);
            isChanging |= previous != null && previous.clock() != statement.clock();
        }

        void setVerdict(Verdict found) {
            verdict = found;
        }

        Verdict verdict() {
            return verdict;
        }

        void addRowsRead(int rowCount, long byteCount) {
            rows += rowCount;
            bytes += byteCount;
        }

        void addFlaw(NodeId replica, Flaw flaw) {
            if (!flaw.kind().isDamage()) {
                oversized.add(new Found(replica, flaw));
            } else if (flaws.size() < FLAWS_MAX) {
                flaws.add(new Found(replica, flaw));
            } else {
                omittedFlaws++;
            }
        }

        /// Records that a replica has not read all its rows.
        void markUnread() {
            isUnread = true;
        }

        /// Returns the segments in which a replica has reported damage.
        List<Integer> flawedSegments() {
            return flaws.stream()
                    .map(found -> found.flaw().segment())
                    .distinct()
                    .toList();
        }

        /// Records the result of the search for differing keys.
        ///
        /// @param isPersistent whether the Merkle trees differed, and still differed in the same way after a
        ///     pause
        void recordDifferingKeys(List<DifferingKey> differing, boolean isPersistent) {
            isSearchDone = true;
            keys = differing;
            // Nothing differed for long, and the clocks kept moving: client writes explain the difference.
            if (!isPersistent && differing.isEmpty() && verdict == Verdict.DIFFERENT && isChanging) {
                verdict = Verdict.UNSETTLED;
            }
        }

        private Verdict finalVerdict() {
            if (verdict == Verdict.DIFFERENT && isSearchDone) {
                return verdict;
            }
            if (!flaws.isEmpty()) {
                return Verdict.DAMAGED;
            }
            // A difference that was not examined may consist only of writes in flight.
            boolean isUndecided = verdict == Verdict.DIFFERENT || (verdict == Verdict.AGREED && isUnread);
            return isUndecided ? Verdict.INCOMPLETE : verdict;
        }

        private boolean differs(Found found) {
            Key key = found.flaw().key();
            return key != null
                    && keys.stream().anyMatch(differing -> differing.key().equals(key));
        }

        private AuditReport.Partition report() {
            return new AuditReport.Partition(
                    partition,
                    finalVerdict(),
                    List.copyOf(statements.values()),
                    keys,
                    Stream.concat(flaws.stream(), oversized.stream().filter(this::differs))
                            .toList(),
                    new AuditReport.Counts(rows, bytes, omittedFlaws));
        }
    }

    AuditFindings(AuditPlan plan) {
        this.plan = plan;
        plan.partitions().forEach(partition -> partitionFindings.put(partition, new PartitionFindings(partition)));
    }

    List<PartitionFindings> partitionFindings() {
        return List.copyOf(partitionFindings.values());
    }

    PartitionFindings forPartition(int partition) {
        return partitionFindings.computeIfAbsent(partition, PartitionFindings::new);
    }

    List<NodeId> replicasOf(int partition) {
        return plan.replicasOf(partition);
    }

    AuditPlan plan() {
        return plan;
    }

    void recordRejection(NodeId node, Refusal reason) {
        declined.put(node, reason);
    }

    boolean hasDeclined(NodeId node) {
        return declined.containsKey(node);
    }

    AuditReport report(SortedSet<NodeId> silent, boolean isFinished) {
        List<AuditReport.Partition> found = partitionFindings.values().stream()
                .map(PartitionFindings::report)
                .toList();
        return new AuditReport(found, List.copyOf(silent), declined, isFinished);
    }
}
