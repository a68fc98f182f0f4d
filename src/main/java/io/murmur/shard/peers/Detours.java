package io.murmur.shard.peers;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.shard.context.ShardLinks;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Sends frames to other nodes, and relays them through a third node when the direct link is down. Used only on the
/// shard's thread.
///
/// Without relaying, a node that reaches a majority but not the leader could never serve its clients, because the
/// other replicas see no reason for an election. Rejected: electing the third node, because there may be no node that
/// reaches all others.
///
/// This class probes an unreachable node through each reachable neighbour in turn. The node counts as reachable only
/// while it replies to the probes. A leader that has crashed is therefore replaced as quickly as without relaying.
public final class Detours implements ShardLinks {

    /// How long a node counts as reachable after its last reply to a probe.
    private static final int PROBE_REPLY_VALID_MILLIS = 1_000;

    private static final int PROBED_TICKS = 3;
    /// The prefix of a relayed frame. A frame of `Outgoing` never starts like this: it can start with group 0, but no
    /// message has the kind 2.
    private static final byte[] RELAY_PREFIX = {0, 2};

    private static final int PROBE = 0;
    private static final int PROBE_REPLY = 1;
    private static final int FRAME = 2;

    /// The relay route to one node, as learned from the last relayed frame of that node.
    private static final class Route {
        private @Nullable NodeId relay;
        /// The start number of the node's process. A relayed frame is addressed to one process, because replicas
        /// detect a duplicate command only within one process.
        private long start;
        private boolean isReplying;
        private long replyValidUntilNanos;
        /// The number of ticks for which the direct link still counts as down because the node has sent a probe. The
        /// node may notice the failure before this node does.
        private int probedTicks;
    }

    private final NodeId self;
    private long start;
    private final ShardLinks direct;
    private final Map<NodeId, Route> routes = new TreeMap<>();
    private int ticks;

    /// Creates the routes of this node.
    ///
    /// @param nodes all nodes of the cluster
    public Detours(NodeId self, Set<NodeId> nodes, ShardLinks direct) {
        this.self = self;
        this.direct = direct;
        updateNodes(nodes);
    }

    /// Sets the start number of this process (see [io.murmur.consensus.group.state.Caller]). Must be called before any
    /// frame is sent.
    public void setStartNumber(long startNumber) {
        start = startNumber;
    }

    /// Updates the set of the cluster's nodes.
    public void updateNodes(Set<NodeId> nodes) {
        routes.keySet().retainAll(nodes);
        nodes.forEach(node -> routes.computeIfAbsent(node, _ -> new Route()));
        routes.remove(self);
    }

    @Override
    public boolean mayReceiveLeaders(NodeId node) {
        return direct.mayReceiveLeaders(node);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return direct.roundTripNanos(node);
    }

    @Override
    public boolean isReachable(NodeId node) {
        if (direct.isReachable(node)) {
            return true;
        }
        Route route = routes.get(node);
        return route != null && route.isReplying;
    }

    @Override
    public void send(NodeId to, byte[] frame) {
        Route route = routes.get(to);
        boolean isLinkDown = route != null && (route.probedTicks > 0 || !direct.isReachable(to));
        if (route != null && isLinkDown && route.relay != null && direct.isReachable(route.relay)) {
            send(FRAME, to, route.start, route.relay, frame);
        } else {
            direct.send(to, frame);
        }
    }

    /// Sends a relayed frame. It consists of the prefix, the kind, the ids of the sender and the receiver, their
    /// start numbers, and the content.
    private void send(int kind, NodeId to, long peerStart, NodeId relay, byte[] content) {
        BytesWriter out = new BytesWriter(64 + content.length).raw(RELAY_PREFIX).u8(kind);
        out.i64(self.bits()).i64(to.bits()).varint(start).varint(peerStart);
        direct.send(relay, out.raw(content).toByteArray());
    }

    /// Probes the nodes that are not directly reachable. Must be called several times a second.
    public void tick(Now now) {
        ticks++;
        List<NodeId> neighbours =
                routes.keySet().stream().filter(direct::isReachable).toList();
        routes.forEach((node, route) -> {
            route.probedTicks = Math.max(0, route.probedTicks - 1);
            NodeId relay = route.relay;
            if (relay == null || now.hasReached(route.replyValidUntilNanos) || !direct.isReachable(relay)) {
                route.isReplying = false;
            }
            if (!direct.isReachable(node) && !neighbours.isEmpty()) {
                NodeId nextNeighbour = neighbours.get(Math.floorMod(ticks, neighbours.size()));
                // Keep a relay that works. Otherwise try the neighbours in turn.
                send(PROBE, node, 0, route.isReplying && relay != null ? relay : nextNeighbour, new byte[0]);
            }
        });
    }

    public static boolean isRelayed(byte[] frame) {
        return frame.length > RELAY_PREFIX.length
                && Arrays.equals(frame, 0, RELAY_PREFIX.length, RELAY_PREFIX, 0, RELAY_PREFIX.length);
    }

    /// Handles a frame for which [#isRelayed] is true. Forwards the frame if it is addressed to another node, and
    /// otherwise passes its content to `localReceiver`.
    public void receive(NodeId neighbour, byte[] frame, Now now, BiConsumer<NodeId, byte[]> localReceiver) {
        BytesReader in = new BytesReader(frame).skip(RELAY_PREFIX.length);
        int kind = in.count(FRAME);
        NodeId from = new NodeId(in.i64());
        NodeId to = new NodeId(in.i64());
        long peerStart = in.varint();
        long ownStart = in.varint();
        Route route = routes.get(from);
        if (!to.equals(self)) {
            // Forward only frames that come directly from their sender, so that a frame is relayed at most once.
            if (from.equals(neighbour) && direct.isReachable(from) && direct.isReachable(to)) {
                direct.send(to, frame);
            }
        } else if (route != null && (kind == PROBE || ownStart == start)) {
            route.relay = neighbour;
            route.start = peerStart;
            switch (kind) {
                case PROBE -> {
                    route.probedTicks = PROBED_TICKS;
                    send(PROBE_REPLY, from, peerStart, neighbour, new byte[0]);
                }
                case PROBE_REPLY -> {
                    route.isReplying = true;
                    route.replyValidUntilNanos = now.nanosAfterMillis(PROBE_REPLY_VALID_MILLIS);
                }
                default -> localReceiver.accept(from, in.raw(in.remaining()));
            }
        }
    }
}
