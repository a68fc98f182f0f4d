package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The state of one key on each of its replicas.
///
/// @param shown the replies, in the order of the partition map
/// @param silent the replicas that did not reply
/// @param declined the replicas that rejected the request, with the reason
/// @param rows the first rows of a large collection in which the replicas differ
public record KeyReport(
        Key key,
        int partition,
        List<Shown> shown,
        List<NodeId> silent,
        SortedMap<NodeId, Refusal> declined,
        List<KeyReport> rows) {

    public KeyReport(
            Key key, int partition, List<Shown> shown, List<NodeId> silent, SortedMap<NodeId, Refusal> declined) {
        this(key, partition, shown, silent, declined, List.of());
    }

    public KeyReport {
        shown = List.copyOf(shown);
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableSortedMap(new TreeMap<>(declined));
    }

    /// The reply of one replica.
    ///
    /// @param object the replica's object, or null if it cannot be read
    /// @param arrival how the object reached the replica, or null if that was not recorded
    public record Shown(
            NodeId replica,
            @Nullable StoredObject object,
            ReplicaClock clock,
            @Nullable Provenance arrival) {}
}
