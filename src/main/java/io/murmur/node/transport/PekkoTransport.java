package io.murmur.node.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.JoinSeedNodes;

/// Manages this node's membership in the Pekko cluster. That cluster's view is only reported: no part of Murmur
/// waits for it, and Murmur's own heartbeats detect failures. Thread-safe.
public final class PekkoTransport {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final PeerAddresses peers;

    public PekkoTransport(ActorSystem<?> system, PeerAddresses peers) {
        this.peers = peers;
        this.system = system;
        this.cluster = Cluster.get(system);
    }

    /// Joins the Pekko cluster through any of the given nodes.
    ///
    /// @param targets the `host:port` of each node, excluding this node
    public void join(List<String> targets) {
        List<Address> addresses = new ArrayList<>(targets.size());
        targets.forEach(target -> addresses.add(addressOf(target)));
        cluster.manager().tell(new JoinSeedNodes(addresses));
    }

    /// Removes a node from the Pekko cluster after it has left the Murmur cluster.
    public void remove(String target) {
        cluster.manager().tell(new Down(addressOf(target)));
    }

    /// Creates the Pekko cluster.
    public void formCluster() {
        // In Pekko, a node forms a new cluster by joining itself.
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
    }

    /// Calls `listener` whenever this node has joined or left the Pekko cluster. No guarantee depends on this.
    public void watchMembership(Consumer<Boolean> listener) {
        AtomicBoolean wasJoined = new AtomicBoolean();
        var _ = system.scheduler()
                .scheduleWithFixedDelay(
                        POLL_INTERVAL,
                        POLL_INTERVAL,
                        () -> {
                            boolean joined = isJoined();
                            if (wasJoined.getAndSet(joined) != joined) {
                                listener.accept(joined);
                            }
                        },
                        system.executionContext());
    }

    private boolean isJoined() {
        MemberStatus status = cluster.selfMember().status();
        return status.equals(MemberStatus.up()) || status.equals(MemberStatus.weaklyUp());
    }

    /// Returns the state of the member at `target` in the Pekko cluster, in lower case. Returns "none" if there is no
    /// such member.
    public String stateOf(String target) {
        if (target.isEmpty()) {
            return "none";
        }
        Address address = addressOf(target);
        for (Member member : cluster.state().getMembers()) {
            if (member.address().equals(address)) {
                boolean isUnreachable = cluster.state().getUnreachable().contains(member);
                String status = member.status().toString().toLowerCase(Locale.ROOT);
                return isUnreachable ? status + ", unreachable" : status;
            }
        }
        return "none";
    }

    private Address addressOf(String target) {
        return AddressFromURIString.parse("pekko://" + system.name() + "@" + peers.remotingAddressOf(target));
    }
}
