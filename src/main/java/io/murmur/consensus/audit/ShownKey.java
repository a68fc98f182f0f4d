package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage.HeldRow;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What the replicas of a group say of one key.
///
/// @param leader null if nobody who has answered knows it
/// @param held what those have shown that have answered
/// @param isContradictory whether replicas differ without a write that explains it
public record ShownKey(
        Key key,
        GroupId group,
        @Nullable NodeId leader,
        SortedMap<NodeId, Replica> replicas,
        SortedMap<NodeId, HeldRow> held,
        boolean isContradictory) {

    public ShownKey {
        replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
        held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
    }

    /// How a member of the group has answered.
    public State stateOf(NodeId replica) {
        return Objects.requireNonNull(replicas.get(replica)).state();
    }

    /// The last log entry that the rows of a member include; 0 if it has not answered.
    public long appliedBy(NodeId replica) {
        return Objects.requireNonNull(replicas.get(replica)).applied();
    }

    /// What a replica has shown.
    ///
    /// @param replica one that has answered
    public HeldRow heldBy(NodeId replica) {
        return Objects.requireNonNull(held.get(replica));
    }
}
