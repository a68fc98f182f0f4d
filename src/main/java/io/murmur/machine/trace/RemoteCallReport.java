package io.murmur.machine.trace;

import io.murmur.machine.NodeId;

/// The timing of one request to a node.
///
/// @param asked how often the request was sent; time lost because of lost messages counts as network time
/// @param isAnswered whether a reply arrived before the operation ended; if not, the times are 0
/// @param isCritical whether the operation waited for this reply
/// @param networkNanos the round trip time minus the times that the node reports
/// @param waitingNanos the time in the node's queues
/// @param processingNanos the processing time on the node
public record RemoteCallReport(
        NodeId node,
        int asked,
        boolean isAnswered,
        boolean isCritical,
        long networkNanos,
        long waitingNanos,
        long processingNanos) {}
