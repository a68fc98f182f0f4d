package io.murmur.server.http.status;

import java.util.List;
import java.util.Map;

/// The result of comparing the Raft replicas that have survived a loss.
///
/// @param unfinished the number of groups whose comparison has not ended yet
/// @param uncompared the nodes whose rows of some group could not be compared
/// @param disputes the groups whose replicas contradict each other
public record RowDisputes(int unfinished, List<String> uncompared, List<Dispute> disputes) {

    /// A group whose replicas contradict each other.
    ///
    /// @param outvoted the nodes that have a row against which a majority of the replicas agrees
    /// @param decided whether the replicas of these nodes can be discarded without a choice of the operator
    /// @param keys the first keys that differ
    public record Dispute(
            String namespace,
            int partition,
            int group,
            List<Replica> replicas,
            List<String> outvoted,
            boolean decided,
            List<DisputedKey> keys) {}

    /// One replica of such a group.
    ///
    /// @param generation the number by which a request to discard this replica names it
    /// @param rivals the nodes whose rows contradict those of this replica
    /// @param lacksWrites whether one of these nodes may have writes that are lost if their replicas are discarded
    public record Replica(String node, long generation, List<String> rivals, boolean lacksWrites) {}

    /// A key that differs.
    ///
    /// @param rows a description of the row on each node
    public record DisputedKey(String key, Map<String, String> rows) {}
}
