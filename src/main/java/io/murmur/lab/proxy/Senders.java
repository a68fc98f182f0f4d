package io.murmur.lab.proxy;

import io.murmur.machine.NodeId;
import io.murmur.transport.wire.FrameOutline;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Identifies the node that sent a message. All connections come from the loopback address, so the sender can be
/// determined only from the content. Thread-safe.
///
/// Each heartbeat contains the link port of its sender. From a heartbeat, this class learns which node has the
/// sender's node id. Any frame in a Pekko envelope tells which node id belongs to the envelope's process id.
final class Senders {

    static final int UNKNOWN = -1;

    private final List<Integer> linkPorts;
    private final Map<NodeId, Integer> nodeIndexById = new ConcurrentHashMap<>();
    private final Map<Long, NodeId> nodeIdByProcessId = new ConcurrentHashMap<>();

    /// @param linkPorts the link port of each node, by node index
    Senders(List<Integer> linkPorts) {
        this.linkPorts = List.copyOf(linkPorts);
    }

    /// Returns the index of the sending node, or [#UNKNOWN].
    int identify(@Nullable FrameOutline frame, @Nullable Long processId) {
        if (frame != null) {
            if (processId != null) {
                nodeIdByProcessId.put(processId, frame.sender());
            }
            return senderOf(frame);
        }
        NodeId sender = processId == null ? null : nodeIdByProcessId.get(processId);
        return sender == null ? UNKNOWN : nodeIndexById.getOrDefault(sender, UNKNOWN);
    }

    private int senderOf(FrameOutline frame) {
        if (linkPorts.contains(frame.linkPort())) {
            nodeIndexById.put(frame.sender(), linkPorts.indexOf(frame.linkPort()));
        }
        return nodeIndexById.getOrDefault(frame.sender(), UNKNOWN);
    }
}
