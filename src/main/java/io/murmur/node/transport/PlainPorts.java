package io.murmur.node.transport;

import io.murmur.cluster.bootstrap.heartbeat.PlainPortTold;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The plain ports that this node and the other members tell each other with their heartbeats. Thread-safe.
public final class PlainPorts {

    private static final PlainPortTold UNKNOWN = new PlainPortTold(0);

    private record Heard(long boot, PlainPortTold told) {}

    private final Supplier<@Nullable MembershipView> members;
    private final Supplier<PlainPortTold> own;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();

    /// @param members the latest view from membership; null before the first one
    public PlainPorts(Supplier<@Nullable MembershipView> members, Supplier<PlainPortTold> own) {
        this.members = members;
        this.own = own;
    }

    /// What this node tells the others.
    public PlainPortTold own() {
        return own.get();
    }

    /// Notes what a process has told. A new process of a member is heard before membership accepts it. A second one,
    /// such as a copy, is ignored while the accepted one is reachable.
    void hear(NodeId node, long boot, PlainPortTold told) {
        MembershipView view = members.get();
        MemberView member = view == null ? null : view.member(node);
        if (member != null && (!member.reachable() || isAccepted(member, boot))) {
            heard.put(node, new Heard(boot, told));
        }
    }

    /// What the accepted process of another member has told last. The port is 0 if it has told nothing.
    public PlainPortTold of(NodeId node) {
        MembershipView view = members.get();
        MemberView member = view == null ? null : view.member(node);
        Heard last = heard.get(node);
        return member != null && last != null && isAccepted(member, last.boot()) ? last.told() : UNKNOWN;
    }

    private static boolean isAccepted(MemberView member, long boot) {
        Introduction peer = member.peer();
        return peer != null && peer.boot() == boot;
    }
}
