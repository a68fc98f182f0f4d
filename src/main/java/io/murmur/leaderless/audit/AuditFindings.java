package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport.DifferingKey;
import io.murmur.leaderless.audit.AuditReport.Found;
import io.murmur.leaderless.audit.AuditReport.Statement;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// The intermediate results of an audit. Mutable, owned by one [Audit].
final class AuditFindings {

    /// Maximum number of flaws kept for a partition.
    private static final int FLAWS_MAX = 64;

    private final AuditPlan plan;
    private final SortedMap<Integer, PartitionFindings> cases = new TreeMap<>();
    private final SortedMap<NodeId, Refusal> declined = new TreeMap<>();

    /// The results of one partition.
    static final class PartitionFindings {
        private final int partition;
        private final SortedMap<NodeId, Statement> statements = new TreeMap<>();
        private final List<Found> flaws = new ArrayList<>();
        private List<DifferingKey> keys = List.of();
        /// The verdict so far. A partition counts as different until its replicas have reported equal data.
        private Verdict verdict = Verdict.DIFFERENT;
        private boolean isChanging;
        private boolean isUnread;
        private boolean isSearchDone;
        private long moreFlaws;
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
        void state(Statement statement) {
            Statement before = statements.put(statement.replica(), statement);
            isChanging |= before != null && before.clock() != statement.clock();
        }

        void setVerdict(Verdict found) {
            verdict = found;
        }

        Verdict verdict() {
            return verdict;
        }

        void read(int moreRows, long moreBytes) {
            rows += moreRows;
            bytes += moreBytes;
        }

        void add(NodeId replica, Flaw flaw) {
            if (flaws.size() < FLAWS_MAX) {
                flaws.add(new Found(replica, flaw));
            } else {
                moreFlaws++;
            }
        }

        /// Records that a replica has not read all its rows.
        void leaveUnread() {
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
        /// @param isLasting whether the Merkle trees differed, and still differed in the same way after a pause
        void recordDifferingKeys(List<DifferingKey> differing, boolean isLasting) {
            isSearchDone = true;
            keys = differing;
            // Nothing differed for long, and the clocks kept moving: client writes explain the difference.
            if (!isLasting && differing.isEmpty() && verdict == Verdict.DIFFERENT && isChanging) {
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
            boolean isOpen = verdict == Verdict.DIFFERENT || (verdict == Verdict.AGREED && isUnread);
            return isOpen ? Verdict.INCOMPLETE : verdict;
        }

        private AuditReport.Partition report() {
            return new AuditReport.Partition(
                    partition,
                    finalVerdict(),
                    List.copyOf(statements.values()),
                    keys,
                    flaws,
                    new AuditReport.Counts(rows, bytes, moreFlaws));
        }
    }

    AuditFindings(AuditPlan plan) {
        this.plan = plan;
        plan.partitions().forEach(partition -> cases.put(partition, new PartitionFindings(partition)));
    }

    List<PartitionFindings> cases() {
        return List.copyOf(cases.values());
    }

    PartitionFindings of(int partition) {
        return cases.computeIfAbsent(partition, PartitionFindings::new);
    }

    List<NodeId> replicasOf(int partition) {
        return plan.partitionMap().replicasOf(partition);
    }

    void decline(NodeId node, Refusal reason) {
        declined.put(node, reason);
    }

    boolean hasDeclined(NodeId node) {
        return declined.containsKey(node);
    }

    AuditReport report(SortedSet<NodeId> silent, boolean isFinished) {
        List<AuditReport.Partition> found =
                cases.values().stream().map(PartitionFindings::report).toList();
        return new AuditReport(found, List.copyOf(silent), declined, isFinished);
    }
}
