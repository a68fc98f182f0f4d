package io.murmur.membership.peers;

import io.murmur.cluster.bootstrap.heartbeat.PlainPortAnnouncement;
import io.murmur.cluster.bootstrap.heartbeat.SentinelPortAnnouncement;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks the plain ports and sentinel ports that the members report to each other with their heartbeats. On its plain
/// port, a node behaves like one Redis server with all keys. Thread-safe.
public final class PlainPorts {

    private static final PlainPortAnnouncement UNKNOWN = new PlainPortAnnouncement(0, false, false);

    /// An announcement, with the boot number that identifies the process that sent it.
    private record Received<T>(long boot, T report) {}

    private final Supplier<@Nullable MembershipView> members;
    private final IntSupplier port;
    private final IntSupplier sentinelPort;
    private final BooleanSupplier isServing;
    private final Map<NodeId, Received<PlainPortAnnouncement>> received = new ConcurrentHashMap<>();
    private final Map<NodeId, Received<SentinelPortAnnouncement>> sentinelPorts = new ConcurrentHashMap<>();
    private volatile boolean hasSentinelClients;

    /// @param members supplies the latest membership view, or null before the first view
    /// @param port the plain port of this node
    /// @param sentinelPort the sentinel port of this node, or 0 if it must not announce one
    /// @param isServing whether this node serves clients
    public PlainPorts(
            Supplier<@Nullable MembershipView> members,
            IntSupplier port,
            IntSupplier sentinelPort,
            BooleanSupplier isServing) {
        this.sentinelPort = sentinelPort;
        this.members = members;
        this.port = port;
        this.isServing = isServing;
    }

    /// Returns the report that this node sends to the other members.
    public PlainPortAnnouncement ownAnnouncement() {
        return new PlainPortAnnouncement(port.getAsInt(), isServing.getAsBoolean(), hasSentinelClients);
    }

    /// Returns the messages that precede each heartbeat of this node.
    public List<Message> ownAnnouncements() {
        int sentinel = sentinelPort.getAsInt();
        return sentinel == 0
                ? List.of(ownAnnouncement())
                : List.of(ownAnnouncement(), new SentinelPortAnnouncement(sentinel));
    }

    void receive(NodeId node, long boot, PlainPortAnnouncement report) {
        if (mayReport(node, boot)) {
            received.put(node, new Received<>(boot, report));
            if (report.hasSentinelClients()) {
                noteSentinelClient();
            }
        }
    }

    void receive(NodeId node, long boot, SentinelPortAnnouncement report) {
        if (mayReport(node, boot)) {
            sentinelPorts.put(node, new Received<>(boot, report));
        }
    }

    /// Returns whether the reports of a process are recorded. While a member is unreachable, those of any of its
    /// processes are, because a new process reports before membership accepts it. While the accepted process is
    /// reachable, a second process such as a copy is ignored.
    private boolean mayReport(NodeId node, long boot) {
        MemberView member = memberOf(node);
        return member != null && (!member.reachable() || isAccepted(member, boot));
    }

    /// Returns the last report from the accepted process of another member. The port is 0 if that process has not
    /// reported yet.
    public PlainPortAnnouncement announcementOf(NodeId node) {
        return acceptedReport(node, received, UNKNOWN);
    }

    /// Returns the sentinel port of the accepted process of another member, or 0 if it has not reported one.
    public int sentinelPortOf(NodeId node) {
        return acceptedReport(node, sentinelPorts, new SentinelPortAnnouncement(0))
                .port();
    }

    private <T> T acceptedReport(NodeId node, Map<NodeId, Received<T>> reports, T ifNone) {
        MemberView member = memberOf(node);
        Received<T> latest = reports.get(node);
        return member != null && latest != null && isAccepted(member, latest.boot()) ? latest.report() : ifNone;
    }

    private @Nullable MemberView memberOf(NodeId node) {
        MembershipView view = members.get();
        return view == null ? null : view.member(node);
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
