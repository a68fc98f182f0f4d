package io.murmur.consensus.audit;

import io.murmur.consensus.group.GroupMessage.HeldRow;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What the replicas of a group have shown of one key. Mutable.
final class Observations {

    /// @param applied the entry as of which it was seen
    private record Seen(NodeId replica, long applied, HeldRow row) {}

    private final List<Seen> all = new ArrayList<>();
    private final SortedMap<NodeId, HeldRow> last = new TreeMap<>();

    void add(NodeId replica, long applied, HeldRow row) {
        all.add(new Seen(replica, applied, row));
        last.put(replica, row);
    }

    /// The last row of each replica.
    SortedMap<NodeId, HeldRow> last() {
        return last;
    }

    /// Whether all replicas have shown the same at last.
    boolean isSame() {
        List<HeldRow> rows = List.copyOf(last.values());
        return rows.stream().allMatch(row -> row.isSame(rows.getFirst()));
    }

    /// For a register: whether all replicas have shown one row at some time, or else all have changed it.
    boolean isFollowing() {
        return all.stream()
                        .anyMatch(
                                one -> last.keySet().stream().allMatch(replica -> hasShown(replica, one.row()::isSame)))
                || last.entrySet().stream().allMatch(one -> hasShown(one.getKey(), row -> !row.isSame(one.getValue())));
    }

    private boolean hasShown(NodeId replica, Predicate<HeldRow> fits) {
        return all.stream().anyMatch(one -> one.replica().equals(replica) && fits.test(one.row()));
    }

    /// Whether no order of events explains what was seen.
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

    private static boolean contradict(Seen earlier, Seen later) {
        // Nobody can tell when a row went that is not there any more.
        boolean wasThere = later.row().exists() && later.row().index() <= earlier.applied();
        return (wasThere || earlier.applied() == later.applied())
                && !earlier.row().isSame(later.row());
    }
}
