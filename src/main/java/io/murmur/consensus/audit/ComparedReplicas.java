package io.murmur.consensus.audit;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The result of comparing the replicas of one group.
///
/// @param rows the number of rows that were compared
/// @param differing the keys whose values differ between replicas, up to a maximum number
/// @param isFinished false if the comparison ran out of time. It is true if the comparison ended early because it
///     found the maximum number of differing keys or an outvoted replica, or because too few replicas replied
public record ComparedReplicas(
        GroupId group,
        SortedMap<NodeId, Replica> replicas,
        long rows,
        List<DifferingKey> differing,
        boolean isFinished) {

    public ComparedReplicas {
        replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
        differing = List.copyOf(differing);
    }

    /// Returns whether every replica was compared to the end, and no key differs.
    public boolean areAllEqual() {
        return isFinished
                && differing.isEmpty()
                && replicas.values().stream().allMatch(replica -> replica.state() == State.COMPARED);
    }

    /// Returns the replicas that have not replied.
    public List<NodeId> silentReplicas() {
        return replicas.keySet().stream()
                .filter(node -> stateOf(node) == State.SILENT)
                .toList();
    }

    /// Returns the state of one replica of the group.
    public State stateOf(NodeId replica) {
        return Objects.requireNonNull(replicas.get(replica)).state();
    }

    /// Says whether a replica was compared, or why it was not.
    public enum State {
        COMPARED,
        /// The replica is unreachable or does not reply.
        SILENT,
        /// The replica knows no leader, because too few replicas can reach each other.
        WITHOUT_LEADER,
        /// The replica has lacked log entries for several seconds that other replicas have applied.
        BEHIND,
        /// The replica lacks rows, and is fetching them from the leader.
        FETCHING,
        /// The replica has corrupt rows on its disk.
        UNREADABLE
    }

    /// The result for one replica.
    ///
    /// @param applied the index of the last log entry that the replica's rows include, or 0 if the replica has not
    ///     replied
    public record Replica(State state, long applied) {}

    /// A key whose value differs between replicas, with the row that each replica holds.
    ///
    /// @param rivals for a Raft replica, the other replicas whose rows contradict its own. A replica that has
    ///     another row only because it is behind is no rival
    public record DifferingKey(Key key, SortedMap<NodeId, HeldRow> held, SortedMap<NodeId, List<NodeId>> rivals) {

        public DifferingKey(Key key, SortedMap<NodeId, HeldRow> held) {
            this(key, held, new TreeMap<>());
        }

        public DifferingKey {
            rivals = Collections.unmodifiableSortedMap(new TreeMap<>(rivals));
            held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
        }

        /// Returns what the row stores, or null if it is the row of a client's key.
        public @Nullable String hiddenPurpose() {
            return HiddenKeys.isHidden(key) ? HiddenKeys.purposeOf(key) : null;
        }
    }
}
