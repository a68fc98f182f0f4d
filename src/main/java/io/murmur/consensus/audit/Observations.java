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
    private record Seen(NodeId replica, long applied, HeldRow row) {}

    private final List<Seen> all = new ArrayList<>();
    private final SortedMap<NodeId, HeldRow> last = new TreeMap<>();

    void add(NodeId replica, long applied, HeldRow row) {
        all.add(new Seen(replica, applied, row));
        last.put(replica, row);
    }

    /// Returns the row that each replica has reported last.
    SortedMap<NodeId, HeldRow> last() {
        return last;
    }

    /// Returns whether the last reports of all replicas are equal.
    boolean isSame() {
        List<HeldRow> rows = List.copyOf(last.values());
        return rows.stream().allMatch(row -> row.isSame(rows.getFirst()));
    }

    /// Returns whether the replicas of a Paxos register are keeping up with each other. They are if all of them have
    /// reported the same row at some time, or if the row has changed at every replica.
    boolean isKeepingUp() {
        return all.stream()
                        .anyMatch(one ->
                                last.keySet().stream().allMatch(replica -> hasReported(replica, one.row()::isSame)))
                || last.entrySet().stream()
                        .allMatch(one -> hasReported(one.getKey(), row -> !row.isSame(one.getValue())));
    }

    private boolean hasReported(NodeId replica, Predicate<HeldRow> fits) {
        return all.stream().anyMatch(one -> one.replica().equals(replica) && fits.test(one.row()));
    }

    /// Returns whether the reports contradict each other, so that no order of events explains them.
    boolean isContradictory() {
        for (Seen one : all) {
            for (Seen other : all) {
                if (one.applied() <= other.applied() && contradict(one, other)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns whether two reports differ although they must be equal. They must be equal if both were read at the
    /// same log index, or if the later row had already been written at the index of the earlier report.
    private static boolean contradict(Seen earlier, Seen later) {
        // An absent row proves nothing about earlier entries, because the time of its deletion is unknown.
        boolean wasThere = later.row().exists() && later.row().index() <= earlier.applied();
        return (wasThere || earlier.applied() == later.applied())
                && !earlier.row().isSame(later.row());
    }
}
