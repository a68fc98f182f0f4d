package io.murmur.consensus.audit;

import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The rows that the replicas of a group have reported for one key. It decides whether replication lag can explain
/// their differences. Mutable.
final class Observations {

    /// One report of one replica.
    ///
    /// @param applied the index of the last log entry that the replica had applied when it read the row
    private record Observation(NodeId replica, long applied, HeldRow row) {

        /// Returns whether the row is newer than the replica's log position, as after an unfinished snapshot transfer.
        boolean isAhead() {
            return row.index() > applied;
        }
    }

    private final List<Observation> observations = new ArrayList<>();
    private final SortedMap<NodeId, HeldRow> latestRows = new TreeMap<>();

    void add(NodeId replica, long applied, HeldRow row) {
        observations.add(new Observation(replica, applied, row));
        latestRows.put(replica, row);
    }

    /// Returns the row that each replica has reported last.
    SortedMap<NodeId, HeldRow> latestRows() {
        return latestRows;
    }

    /// Returns whether the last reports of all replicas are equal.
    boolean areLatestRowsEqual() {
        List<HeldRow> rows = List.copyOf(latestRows.values());
        return rows.stream().allMatch(row -> row.isSame(rows.getFirst()));
    }

    /// Returns whether the replicas of a Paxos register are keeping up with each other. They are if all of them have
    /// reported the same row at some time, or if the row has changed at every replica.
    boolean isKeepingUp() {
        return observations.stream()
                        .anyMatch(item -> latestRows.keySet().stream()
                                .allMatch(replica -> hasReported(replica, item.row()::isSame)))
                || latestRows.entrySet().stream()
                        .allMatch(item -> hasReported(item.getKey(), row -> !row.isSame(item.getValue())));
    }

    private boolean hasReported(NodeId replica, Predicate<HeldRow> rowMatches) {
        return observations.stream().anyMatch(item -> item.replica().equals(replica) && rowMatches.test(item.row()));
    }

    /// Returns whether the reports contradict each other, so that no order of events explains them.
    boolean isContradictory() {
        for (Observation item : observations) {
            for (Observation other : observations) {
                if (item.applied() <= other.applied() && contradict(item, other)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the replicas whose reports contradict one version of the row that each replica of a majority has
    /// reported. The value is the log index of such a replica's first report.
    SortedMap<NodeId, Long> outvoted(int majority) {
        SortedMap<NodeId, Long> outvoted = new TreeMap<>();
        for (NodeId replica : latestRows.keySet()) {
            List<Observation> own = observations.stream()
                    .filter(item -> item.replica().equals(replica))
                    .toList();
            List<Observation> against = observations.stream()
                    .filter(other -> !other.replica().equals(replica) && !other.isAhead())
                    .filter(other -> own.stream().anyMatch(item -> contradictInAnyOrder(item, other)))
                    .toList();
            if (against.stream().anyMatch(version -> countHolders(against, version.row()) >= majority)) {
                outvoted.put(replica, own.getFirst().applied());
            }
        }
        return outvoted;
    }

    private static long countHolders(List<Observation> reports, HeldRow version) {
        return reports.stream()
                .filter(item -> item.row().isSame(version))
                .map(Observation::replica)
                .distinct()
                .count();
    }

    private static boolean contradictInAnyOrder(Observation one, Observation other) {
        return one.applied() <= other.applied() ? contradict(one, other) : contradict(other, one);
    }

    /// Returns for each replica the other replicas whose reports contradict one of its own.
    SortedMap<NodeId, List<NodeId>> rivals() {
        SortedMap<NodeId, List<NodeId>> rivals = new TreeMap<>();
        for (NodeId replica : latestRows.keySet()) {
            rivals.put(
                    replica,
                    latestRows.keySet().stream()
                            .filter(other -> areRivals(replica, other))
                            .toList());
        }
        return rivals;
    }

    private boolean areRivals(NodeId one, NodeId other) {
        return !one.equals(other)
                && observations.stream()
                        .filter(item -> item.replica().equals(one))
                        .anyMatch(item -> observations.stream()
                                .anyMatch(rival -> rival.replica().equals(other) && contradictInAnyOrder(item, rival)));
    }

    /// Returns whether two reports differ although they must be equal. They must be equal if both were read at the
    /// same log index, or if the later row had already been written at the index of the earlier report.
    private static boolean contradict(Observation earlier, Observation later) {
        // An absent row proves nothing about earlier entries, because the time of its deletion is unknown.
        boolean existedAtEarlierIndex = later.row().exists() && later.row().index() <= earlier.applied();
        return (existedAtEarlierIndex || earlier.applied() == later.applied())
                && !earlier.row().isSame(later.row());
    }
}
