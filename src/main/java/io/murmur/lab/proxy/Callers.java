package io.murmur.lab.proxy;

import io.murmur.machine.NodeId;
import io.murmur.wire.FrameOutline;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Finds out which node has sent a message. All connections come from the same address, so only their content tells.
///
/// Each heartbeat announces the link port of its sender. That identifies the sender's id in all later frames, and the
/// sender's Pekko process in all later envelopes. Thread-safe.
final class Callers {

    static final int UNKNOWN = -1;

    private final List<Integer> linkPorts;
    private final Map<NodeId, Integer> byId = new ConcurrentHashMap<>();
    private final Map<Long, Integer> byProcess = new ConcurrentHashMap<>();

    /// @param linkPorts of all nodes, in their order
    Callers(List<Integer> linkPorts) {
        this.linkPorts = List.copyOf(linkPorts);
    }

    /// The index of the sender, or [#UNKNOWN].
    int identify(@Nullable FrameOutline frame, @Nullable Long process) {
        int caller = frame == null ? UNKNOWN : senderOf(frame);
        if (process == null) {
            return caller;
        } else if (caller != UNKNOWN) {
            byProcess.put(process, caller);
        }
        return byProcess.getOrDefault(process, UNKNOWN);
    }

    private int senderOf(FrameOutline frame) {
        if (linkPorts.contains(frame.linkPort())) {
            byId.put(frame.sender(), linkPorts.indexOf(frame.linkPort()));
        }
        return byId.getOrDefault(frame.sender(), UNKNOWN);
    }
}
