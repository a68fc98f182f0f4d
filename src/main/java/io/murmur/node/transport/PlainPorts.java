package io.murmur.node.transport;

import io.murmur.cluster.bootstrap.heartbeat.PlainPortTold;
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

/// The plain ports that this node and the other members tell each other with their heartbeats. Thread-safe.
public final class PlainPorts {

    private static final PlainPortTold UNKNOWN = new PlainPortTold(0, false, false);

    private record Heard(long boot, PlainPortTold told) {}

    private final Supplier<@Nullable MembershipView> members;
    private final IntSupplier port;
    private final BooleanSupplier isServing;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
    private volatile boolean hasSentinelClients;

    /// @param members the latest view from membership; null before the first one
    /// @param port of this node, as is `isServing`
    public PlainPorts(Supplier<@Nullable MembershipView> members, IntSupplier port, BooleanSupplier isServing) {
        this.members = members;
        this.port = port;
        this.isServing = isServing;
    }

    /// What this node tells the others.
    public PlainPortTold own() {
        return new PlainPortTold(port.getAsInt(), isServing.getAsBoolean(), hasSentinelClients);
    }

    /// Notes what a process has told. A new process of a member is heard before membership accepts it. A second one,
    /// such as a copy, is ignored while the accepted one is reachable.
    void hear(NodeId node, long boot, PlainPortTold told) {
        MembershipView view = members.get();
        MemberView member = view == null ? null : view.member(node);
        if (member != null && (!member.reachable() || isAccepted(member, boot))) {
            heard.put(node, new Heard(boot, told));
            if (told.hasSentinelClients()) {
                noteSentinelClient();
            }
        }
    }

    /// What the accepted process of another member has told last. The port is 0 if it has told nothing.
    public PlainPortTold of(NodeId node) {
        MembershipView view = members.get();
        MemberView member = view == null ? null : view.member(node);
        Heard last = heard.get(node);
        return member != null && last != null && isAccepted(member, last.boot()) ? last.told() : UNKNOWN;
    }

    /// Notes that the cluster has a Sentinel client. Nodes pass this on, so it holds until all have stopped at once.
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
