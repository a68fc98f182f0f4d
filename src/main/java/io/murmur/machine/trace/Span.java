package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.List;

/// The time that an operation spent in one [Stage] on one node.
///
/// @param node the node on which the time was spent; for [Stage#LINK], the remote node
/// @param nanos the duration, which is not negative
public record Span(Stage stage, NodeId node, long nanos) {

    /// Appends a span unless it is empty.
    public static void addIfNotEmpty(List<Span> path, Stage stage, NodeId node, long nanos) {
        if (nanos != 0) {
            path.add(new Span(stage, node, nanos));
        }
    }
}
