package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.List;

/// A part of an operation's time.
///
/// @param node where the time was spent; for [Stage#LINK] the remote node
/// @param nanos its length, not negative
public record Span(Stage stage, NodeId node, long nanos) {

    /// Appends a span unless it is empty.
    public static void add(List<Span> path, Stage stage, NodeId node, long nanos) {
        if (nanos != 0) {
            path.add(new Span(stage, node, nanos));
        }
    }
}
