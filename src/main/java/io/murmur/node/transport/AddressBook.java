package io.murmur.node.transport;

import io.murmur.actor.membership.Addresses;
import io.murmur.core.bootstrap.durable.FormedCluster;
import io.murmur.core.bootstrap.durable.Planning;
import io.murmur.core.plan.Orders;
import io.murmur.node.settings.ClusterSettings;
import io.murmur.tls.node.NodeTls;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the nodes are: by the configuration, and by the epoch of the cluster once this node is a member. Thread-safe.
public final class AddressBook {

    private final ClusterSettings configured;
    private final Addresses byName;
    private final PeerAddresses answering;
    private final @Nullable NodeTls tls;
    private volatile ClusterSettings current;

    /// @param answering follows this book, as does `tls`
    /// @param tls null if connections between nodes are not encrypted
    public AddressBook(ClusterSettings configured, PeerAddresses answering, @Nullable NodeTls tls) {
        this.configured = configured;
        this.current = configured;
        this.byName = new Addresses(configured.targets());
        this.answering = answering;
        this.tls = tls;
    }

    /// The cluster is in this epoch.
    public void follow(FormedCluster formed) {
        ClusterSettings next = configured.with(formed);
        byName.replace(next.targets());
        answering.follow(next.addresses());
        if (tls != null) {
            tls.trust(Stream.concat(next.hosts().stream(), expected(formed)).toList());
        }
        current = next;
    }

    /// The hosts of nodes that are about to come: those that a draft announces, and heirs in place of lost ones.
    private static Stream<String> expected(FormedCluster formed) {
        return Stream.concat(
                        formed.planning().draft().stream()
                                .filter(Orders::isAnnounced)
                                .map(Planning.Change::value),
                        formed.lost().stream()
                                .filter(lost -> !lost.heir().isEmpty())
                                .map(lost -> lost.was().address()))
                .map(address -> address.substring(0, Math.max(0, address.lastIndexOf(':'))));
    }

    /// The settings with the addresses of all members.
    public ClusterSettings current() {
        return current;
    }

    /// The same for the actors of membership.
    public Addresses byName() {
        return byName;
    }
}
