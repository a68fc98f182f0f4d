package io.murmur.actor;

import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.transport.wire.Frame;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The directory of the other nodes. For each node it holds a way to send frames, and the incarnation and process
/// that last contacted this node.
///
/// Thread-safe: the membership code replaces all entries at once, and every [Outbox] reads them.
public final class PeerDirectory {

    /// A node to which messages can be sent.
    ///
    /// @param frameSender sends frames to the node, and stays the same when the node restarts. It neither blocks
    ///     nor throws. Frames may be lost in transit
    public record Entry(Peer peer, Consumer<Frame> frameSender) {}

    private volatile Map<NodeId, Entry> entries = Collections.emptyMap();

    private volatile Consumer<NodeId> trafficListener = _ -> {};

    private volatile BiPredicate<NodeId, Message> links = (_, _) -> false;

    /// Sets the way to the nodes of linked clusters. It returns whether it has accepted a message, and must not block.
    public void setLinks(BiPredicate<NodeId, Message> sender) {
        links = sender;
    }

    boolean sendOverLink(NodeId node, Message message) {
        return links.test(node, message);
    }

    /// Calls `listener` whenever requests or replies are sent to a node. It must be cheap, and must not block.
    public void whenTrafficSent(Consumer<NodeId> listener) {
        trafficListener = listener;
    }

    void onTrafficSent(NodeId node) {
        trafficListener.accept(node);
    }

    public void replace(Map<NodeId, Entry> newEntries) {
        entries = Collections.unmodifiableMap(new TreeMap<>(newEntries));
    }

    /// Returns the entry of `node`, or null if that node has not introduced itself to this process yet.
    public @Nullable Entry find(NodeId node) {
        return entries.get(node);
    }

    /// Returns whether `process` is the process that membership currently accepts for its node.
    public boolean isCurrent(Peer process) {
        Entry entry = entries.get(process.node());
        return entry != null && entry.peer().boot() == process.boot();
    }
}
