package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The result of a [KeyInquiry], which says what each replica of a group stores for one key.
///
/// @param leader the group's leader, or null if no replica that replied knows one
/// @param held the row of each replica that replied
/// @param isContradictory whether the replicas differ in a way that no write explains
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

    /// Returns the state of one replica of the group.
    public State stateOf(NodeId replica) {
        return Objects.requireNonNull(replicas.get(replica)).state();
    }

    /// Returns the index of the last log entry that a replica's rows include, or 0 if the replica has not replied.
    public long appliedIndexOf(NodeId replica) {
        return Objects.requireNonNull(replicas.get(replica)).applied();
    }

    /// Returns the row that a replica has reported.
    ///
    /// @param replica a replica that has replied
    public HeldRow rowOf(NodeId replica) {
        return Objects.requireNonNull(held.get(replica));
    }
}
