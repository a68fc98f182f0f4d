package io.murmur.actor;

import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.wire.Frame;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The other nodes: their addresses, and the incarnation and process start that were last heard from. Membership
/// replaces all entries at once; every outbox reads them. Thread-safe.
public final class PeerDirectory {

    /// A node to which messages can be sent.
    ///
    /// @param mailbox sends frames to the node, and stays the same when its process is replaced. It neither blocks
    ///     nor throws; frames may be lost on the way
    public record Entry(Peer peer, Consumer<Frame> mailbox) {}

    private volatile Map<NodeId, Entry> entries = Collections.emptyMap();

    public void replace(Map<NodeId, Entry> known) {
        entries = Collections.unmodifiableMap(new TreeMap<>(known));
    }

    /// The entry of a node; null while the node has not introduced itself to this process.
    public @Nullable Entry find(NodeId node) {
        return entries.get(node);
    }

    /// Whether membership has accepted this process of its node.
    public boolean isCurrent(Peer process) {
        Entry entry = entries.get(process.node());
        return entry != null && entry.peer().boot() == process.boot();
    }
}
