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

/// What the replicas of a key know of it.
///
/// @param shown the answers, in the order of the partition map
/// @param silent replicas that did not answer
/// @param declined replicas that refused to answer, and why
public record KeyReport(
        Key key, int partition, List<Shown> shown, List<NodeId> silent, SortedMap<NodeId, Refusal> declined) {

    public KeyReport {
        shown = List.copyOf(shown);
        silent = List.copyOf(silent);
        declined = Collections.unmodifiableSortedMap(new TreeMap<>(declined));
    }

    /// The answer of one replica.
    ///
    /// @param object null if it cannot be read
    /// @param arrival how the object came there; null if not recorded
    public record Shown(
            NodeId replica,
            @Nullable StoredObject object,
            ReplicaClock clock,
            @Nullable Provenance arrival) {}
}
