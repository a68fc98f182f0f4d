package io.murmur.consensus.audit;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage.HeldRow;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// What the comparison of a group's replicas has come to.
///
/// @param rows how many rows were compared
/// @param differing keys that do not hold the same everywhere, up to a maximum
/// @param isFinished false if there was not enough time. Else it ends early with the greatest number of differing
///     keys, and when too few replicas answer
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

    /// The replicas that have not answered.
    public List<NodeId> silent() {
        return replicas.keySet().stream()
                .filter(node -> stateOf(node) == State.SILENT)
                .toList();
    }

    /// How far a member of the group was compared.
    public State stateOf(NodeId replica) {
        return Objects.requireNonNull(replicas.get(replica)).state();
    }

    /// How far a replica was compared.
    public enum State {
        COMPARED,
        /// It cannot be reached, or leaves questions unanswered.
        SILENT,
        /// It knows nobody who leads: too few replicas reach each other.
        WITHOUT_LEADER,
        /// It lacks log entries that others have applied, for seconds.
        BEHIND,
        /// It lacks rows, and fetches them from the leader.
        FETCHING,
        /// Its disk does not return all rows as they were written.
        UNREADABLE
    }

    /// One replica.
    ///
    /// @param applied the last log entry that its rows include; 0 if it has not answered
    public record Replica(State state, long applied) {}

    /// A key that does not hold the same everywhere.
    public record DifferingKey(Key key, SortedMap<NodeId, HeldRow> held) {

        public DifferingKey {
            held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
        }
    }
}
