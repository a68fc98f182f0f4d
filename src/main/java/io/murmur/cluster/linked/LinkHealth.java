package io.murmur.cluster.linked;

import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.linked.LinkFault.Cause;
import io.murmur.cluster.linked.LinkFault.Direction;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What one node knows of one link at one moment, and what follows from that. Immutable.
///
/// @param peer the last greeting, or null if none has arrived
/// @param failure why that greeting is not current, or null if it is
/// @param objection why the [LinkRules] forbid the link, or null
/// @param usesHeartbeats false while a region runs 0.7. The link then counts as working once its greetings arrive
/// @param heartbeats those of all processes that are not silent
/// @param isHeardDespiteFailure whether heartbeats still arrive during `failure`
/// @param reply the heartbeat of the node that has this node's connection, or null
public record LinkHealth(
        Link link,
        Introduction self,
        Greeting own,
        @Nullable Greeting peer,
        RegionHeartbeat.@Nullable Failure failure,
        @Nullable String objection,
        boolean usesHeartbeats,
        RemoteNodes.Admission admission,
        List<RegionHeartbeat> heartbeats,
        boolean isHeardDespiteFailure,
        @Nullable RegionHeartbeat reply) {

    private static final String LOST_WRITES = "lost writes that it had sent or confirmed, as after a restore or a"
            + " rollback, so it may hold deleted values";

    /// Returns whether this node accepts the messages of a node of the other cluster.
    boolean admits(NodeId node) {
        return isUsable() && (!usesHeartbeats || admission.admitted().containsKey(node));
    }

    /// Returns whether messages cross both ways between this node and one of the other cluster.
    boolean isConnected(NodeId node) {
        RegionHeartbeat heartbeat = admission.admitted().get(node);
        return admits(node) && (!usesHeartbeats || (heartbeat != null && heartbeat.admits(self)));
    }

    private boolean isUsable() {
        return peer != null && failure == null && objection == null && !own.hasGoneBack() && !admission.refusesRegion();
    }

    public boolean isUp() {
        return peer != null && peer.nodes().stream().anyMatch(node -> isConnected(node.id()));
    }

    /// Returns the members of the own cluster whose link does not work, although that of another member does. The other
    /// cluster's heartbeats decide that. If each member went by its own failure, a cut would leave no gateway.
    Set<NodeId> cutOff() {
        Set<NodeId> connected = heartbeats.stream()
                .flatMap(heartbeat -> heartbeat.admitted().stream())
                .filter(RegionHeartbeat.Admitted::isMutual)
                .map(RegionHeartbeat.Admitted::node)
                .collect(Collectors.toCollection(TreeSet::new));
        if (isUp() && usesHeartbeats) {
            connected.add(self.node());
        }
        return own.nodes().stream()
                .map(Greeting.Node::id)
                .filter(node -> !connected.isEmpty() && !connected.contains(node))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns this node's heartbeat for the other cluster.
    public RegionHeartbeat heartbeat(OwnProgress progress) {
        return new RegionHeartbeat(
                own.cluster(),
                self,
                progress,
                own.hasGoneBack(),
                admission.admitted().values().stream()
                        .map(RegionHeartbeat::sender)
                        .filter(process -> admits(process.node()))
                        .map(process -> new RegionHeartbeat.Admitted(
                                process.node(), process.boot(), isConnected(process.node())))
                        .toList(),
                admission.refused().stream()
                        .map(node -> node.state().processId())
                        .toList(),
                failure,
                admission.refusesRegion());
    }

    /// Returns why the link is down on this node, or null if it is up.
    public @Nullable LinkFault fault() {
        if (isUp()) {
            return null;
        } else if (objection != null && failure == null) {
            boolean hasRecovered = LinkRules.hasGoneBack(own) || (peer != null && LinkRules.hasGoneBack(peer));
            return LinkFault.ofRegions(hasRecovered ? Cause.WENT_BACK : Cause.SETTINGS, objection);
        } else if (own.hasGoneBack() || heartbeats.stream().anyMatch(RegionHeartbeat::refusesRegion)) {
            return LinkFault.ofRegions(
                    Cause.WENT_BACK,
                    "this region has " + LOST_WRITES + ". Run murmur rebuild-region --from " + link.name() + " here");
        } else if (peer != null && admission.refusesRegion()) {
            Link back = peer.links().to(own.cluster());
            return LinkFault.ofRegions(
                    Cause.WENT_BACK,
                    link.name() + " has " + LOST_WRITES + ". Run murmur rebuild-region --from "
                            + (back == null ? "NAME" : back.name()) + " there");
        }
        return failure != null ? outgoingFault(failure) : handshakeFault();
    }

    private LinkFault outgoingFault(RegionHeartbeat.Failure failed) {
        return !isHeardDespiteFailure
                ? new LinkFault(
                        usesHeartbeats ? Direction.BOTH : Direction.OUTGOING, failed.cause(), null, failed.text())
                : new LinkFault(
                        Direction.OUTGOING,
                        failed.cause(),
                        self.name(),
                        failed.text() + ". Only the direction from " + self.name() + " to " + link.name() + " fails");
    }

    /// Explains a link whose greetings arrive, but whose nodes do not admit each other.
    private LinkFault handshakeFault() {
        if (reply != null && reply.admitsRivalOf(self)) {
            return LinkFault.ofRegions(
                    Cause.SECOND_COPY,
                    link.name() + " is connected to another process of the node " + self.name()
                            + ". If this cluster is a copy, run murmur plan unlink " + link.name()
                            + " and murmur plan commit here");
        } else if (!heartbeats.isEmpty()) {
            return new LinkFault(
                    Direction.OUTGOING, Cause.NETWORK, self.name(), link.name() + " has not admitted this node yet");
        }
        String silence = "nothing arrives from " + link.name() + ", although this node reaches it";
        RegionHeartbeat.Failure reported = reply == null ? null : reply.failure();
        return reply == null || reported == null
                ? new LinkFault(
                        Direction.INCOMING,
                        Cause.NETWORK,
                        null,
                        silence + ". Check the address of this region in murmur status there")
                : new LinkFault(
                        Direction.INCOMING,
                        reported.cause(),
                        remoteName(reply.sender().name()),
                        silence + ". " + remoteName(reply.sender().name()) + " reports: " + reported.text());
    }

    private String remoteName(String node) {
        return link.name() + "/" + node;
    }

    /// Returns what is wrong with a link that is up: serving nodes that cannot use it, and missing links.
    public List<LinkFault> impairments() {
        if (peer == null || !isUp()) {
            return List.of();
        }
        List<LinkFault> faults = new ArrayList<>();
        Set<NodeId> cutOff = cutOff();
        own.nodes().stream()
                .filter(node -> node.state().isReachable() && cutOff.contains(node.id()))
                .forEach(node -> faults.add(new LinkFault(
                        Direction.OUTGOING,
                        Cause.NETWORK,
                        node.name(),
                        node.name() + " does not reach " + link.name())));
        peer.nodes().stream()
                .filter(node -> node.state().isReachable() && !isConnected(node.id()))
                .forEach(node -> faults.add(new LinkFault(
                        Direction.INCOMING,
                        Cause.NETWORK,
                        remoteName(node.name()),
                        remoteName(node.name()) + " does not reach this region; murmur status there names the cause")));
        addMissingLinks(peer, faults);
        return List.copyOf(faults);
    }

    /// Returns the other cluster's links to third ones with which this cluster is not linked.
    List<Link> furtherLinks() {
        return peer == null
                ? List.of()
                : peer.links().current().stream()
                        .filter(third -> !third.cluster().equals(own.cluster())
                                && !own.links().includes(third.cluster()))
                        .toList();
    }

    private void addMissingLinks(Greeting other, List<LinkFault> faults) {
        for (Link third : furtherLinks()) {
            faults.add(LinkFault.ofRegions(
                    Cause.MISSING_LINK, link.name() + " is linked with " + third.name() + LinkFault.MISSING_HERE));
        }
        for (Link third : own.links().current()) {
            if (!third.equals(link) && !other.links().includes(third.cluster())) {
                faults.add(LinkFault.ofRegions(
                        Cause.MISSING_LINK,
                        "this region is linked with " + third.name() + ", and " + link.name() + " is not"));
            }
        }
    }
}
