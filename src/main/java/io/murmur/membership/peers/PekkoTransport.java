package io.murmur.membership.peers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.murmur.actor.membership.PekkoEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.apache.pekko.cluster.typed.Subscribe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages this node's membership in the Pekko cluster. Only steps that can wait depend on it, because a restarted node
/// cannot join while another one is down. Thread-safe.
public final class PekkoTransport {

    private static final Logger LOG = LoggerFactory.getLogger(PekkoTransport.class);
    private static final String ROLES = "pekko.cluster.roles";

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

    /// Removes the processes with these boot numbers from the Pekko cluster.
    ///
    /// @param targets the addresses of all members. Pekko Cluster replaces a process there by itself. It also
    ///     removes only by address, so a late removal could hit the successor
    public void remove(Set<Long> boots, List<String> targets) {
        List<Address> inUse = targets.stream().map(this::addressOf).toList();
        for (Member member : cluster.state().getMembers()) {
            if (boots.contains(PekkoEvents.bootOf(member))
                    && PekkoEvents.isAwaited(member)
                    && !inUse.contains(member.address())) {
                LOG.info(
                        "Removing the process at {} from Pekko Cluster, because it is no member's",
                        member.address().hostPort());
                cluster.manager().tell(new Down(member.address()));
            }
        }
    }

    /// Creates the Pekko cluster.
    public void formCluster() {
        // In Pekko, a node forms a new cluster by joining itself.
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
    }

    /// Subscribes an actor to the events of the Pekko cluster, beginning with its current state.
    public void subscribe(ActorRef<ClusterEvent.ClusterDomainEvent> subscriber) {
        cluster.subscriptions().tell(Subscribe.create(subscriber, ClusterEvent.ClusterDomainEvent.class));
    }

    /// Returns the configuration with the role by which other nodes recognize this process.
    public static Config withRole(Config pekko, long boot) {
        List<String> roles = new ArrayList<>(pekko.getStringList(ROLES));
        roles.add(PekkoEvents.roleOf(boot));
        return pekko.withValue(ROLES, ConfigValueFactory.fromIterable(roles));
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
