package io.murmur.machine.trace;

import io.murmur.machine.NodeId;

/// The result of a request to a node.
///
/// @param asked how often it was sent; time lost with lost messages counts as network time
/// @param isAnswered whether an answer came before the operation ended; if not, the times are 0
/// @param isCritical whether the operation waited for this answer
/// @param networkNanos round trip without the times that the node reports
/// @param waitingNanos time in queues of the node
/// @param processingNanos time of work in the node
public record RemoteCallReport(
        NodeId node,
        int asked,
        boolean isAnswered,
        boolean isCritical,
        long networkNanos,
        long waitingNanos,
        long processingNanos) {}
