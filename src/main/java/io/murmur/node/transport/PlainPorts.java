package io.murmur.node.transport;

import io.murmur.cluster.bootstrap.heartbeat.PlainPortAnnouncement;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks the plain ports that the members report to each other with their heartbeats. On its plain port, a node
/// behaves like one Redis server with all keys. Thread-safe.
public final class PlainPorts {

    private static final PlainPortAnnouncement UNKNOWN = new PlainPortAnnouncement(0, false, false);

    /// An announcement, with the boot number that identifies the process that sent it.
    private record Received(long boot, PlainPortAnnouncement report) {}

    private final Supplier<@Nullable MembershipView> members;
    private final IntSupplier port;
    private final BooleanSupplier isServing;
    private final Map<NodeId, Received> received = new ConcurrentHashMap<>();
    private volatile boolean hasSentinelClients;

    /// @param members supplies the latest membership view, or null before the first view
    /// @param port the plain port of this node
    /// @param isServing whether this node serves clients
    public PlainPorts(Supplier<@Nullable MembershipView> members, IntSupplier port, BooleanSupplier isServing) {
        this.members = members;
        this.port = port;
        this.isServing = isServing;
    }

    /// Returns the report that this node sends to the other members.
    public PlainPortAnnouncement ownAnnouncement() {
        return new PlainPortAnnouncement(port.getAsInt(), isServing.getAsBoolean(), hasSentinelClients);
    }

    /// Records the report of a process. While a member is unreachable, the report of any of its processes is
    /// recorded, because a new process reports before membership accepts it. While the accepted process is
    /// reachable, a second process such as a copy is ignored.
    void receive(NodeId node, long boot, PlainPortAnnouncement report) {
        MembershipView view = members.get();
        MemberView member = view == null ? null : view.member(node);
        if (member != null && (!member.reachable() || isAccepted(member, boot))) {
            received.put(node, new Received(boot, report));
            if (report.hasSentinelClients()) {
                noteSentinelClient();
            }
        }
    }

    /// Returns the last report from the accepted process of another member. The port is 0 if that process has not
    /// reported yet.
    public PlainPortAnnouncement announcementOf(NodeId node) {
        MembershipView view = members.get();
        MemberView member = view == null ? null : view.member(node);
        Received latest = received.get(node);
        return member != null && latest != null && isAccepted(member, latest.boot()) ? latest.report() : UNKNOWN;
    }

    /// Records that the cluster has a Sentinel client. Nodes pass this flag on to each other, so it stays set until
    /// all nodes are stopped at the same time.
    public void noteSentinelClient() {
        hasSentinelClients = true;
    }

    public boolean hasSentinelClients() {
        return hasSentinelClients;
    }

    private static boolean isAccepted(MemberView member, long boot) {
        Introduction peer = member.peer();
        return peer != null && peer.boot() == boot;
    }
}
