package io.murmur.cluster.load;

import io.murmur.machine.Now;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// What one node knows of the load of the cluster at one moment. Immutable.
///
/// @param nodes the nodes that have reported to this one, and this node itself, by name
/// @param history the intervals of the last hour, by the name of their node, oldest first
public record ClusterLoad(Now now, SortedMap<String, Node> nodes, SortedMap<String, List<Interval>> history) {

    /// The last report of a node.
    ///
    /// @param isCurrent whether the report is recent, and the node has been reachable since
    /// @param samples [Samples#NONE] unless they are recent
    public record Node(NodeSummary summary, boolean isCurrent, Samples samples) {}

    /// Returns the newest interval of a node, or null if that does not describe the present.
    public @Nullable Interval currentInterval(String name) {
        Node node = nodes.get(name);
        List<Interval> intervals = history.get(name);
        if (node == null || !node.isCurrent() || intervals == null) {
            return null;
        }
        Interval newest = intervals.getLast();
        return LoadExchange.millisOf(now) - newest.endMillis() <= LoadExchange.CURRENT_MILLIS ? newest : null;
    }

    public Timeline timeline() {
        return Timeline.of(history, now);
    }
}
