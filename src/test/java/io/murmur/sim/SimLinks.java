package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.linked.LinkView;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.message.Relayed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// One node's end of the links to other regions. As on a real node, each link is a connection to any node of the other
/// region, which returns its greeting and relays messages.
final class SimLinks {

    static final long GREETING_MILLIS = 100;

    private final SimRegion region;
    private final SimNode node;
    private final World world;
    private final SplittableRandom random;
    private final Safeguards safeguards;

    /// The node at the other end of each connection.
    private final Map<SimRegion, SimNode> relays = new LinkedHashMap<>();

    private LinkView view;
    private Links known = Links.NONE;

    SimLinks(SimRegion region, SimNode node, World world, Safeguards safeguards) {
        this.region = region;
        this.node = node;
        this.world = world;
        this.random = world.stream();
        this.safeguards = safeguards;
        this.view = new LinkView(safeguards);
    }

    /// Continues with what the last process has stored.
    void restart() {
        view = node.hasLostData() ? new LinkView(safeguards) : LinkView.decode(view.encode(), safeguards);
        known = region.links();
        relays.clear();
        update();
    }

    /// Lets the node learn the region's latest epoch.
    void learn() {
        known = region.links();
        update();
    }

    Greeting greeting() {
        PartitionMap map = node.known().partitionMap();
        List<NodeId> lost = region.cluster().shared().ids().stream()
                .filter(node.known()::isLost)
                .toList();
        return new Greeting(region.id(), 0, Feature.ownLevel(), map, node.describeMembers(), lost, known, List.of());
    }

    LinkRules rules() {
        return view.rules(greeting());
    }

    void poll() {
        for (SimRegion other : region.all()) {
            Links.Link link = known.to(other.id());
            SimNode relay = link == null ? null : relayOf(other);
            if (link != null && relay == null) {
                view.onFailure(other.id(), "no connection");
            } else if (relay != null) {
                view.onGreeting(
                        link, greeting(), Objects.requireNonNull(relay.links()).greeting());
                if (view.problemOf(link, greeting()) != null) {
                    relays.remove(other);
                }
            }
        }
        update();
    }

    private @Nullable SimNode relayOf(SimRegion other) {
        List<SimNode> nodes = other.cluster().nodes();
        SimNode relay = relays.computeIfAbsent(other, _ -> nodes.get(random.nextInt(nodes.size())));
        if (!relay.isAlive() || !region.reaches(other)) {
            relays.remove(other);
            return null;
        }
        return relay;
    }

    private void update() {
        node.setLinked(view.update(greeting(), world.wallMillis()));
    }

    void send(NodeId to, Message message) {
        Relayed relayed = Relayed.of(node.known(), to, message);
        for (SimRegion other : region.all()) {
            int target = other.cluster().shared().indexOf(to);
            SimNode relay = relays.get(other);
            if (relayed != null && target >= 0 && relay != null) {
                world.trace(relayed.body().bytes());
                region.cluster()
                        .shared()
                        .history()
                        .judged("links." + message.getClass().getSimpleName());
                world.after(region.delayNanos(random), () -> relay(other, relay, target, relayed));
            }
        }
    }

    private void relay(SimRegion other, SimNode relay, int target, Relayed relayed) {
        List<SimNode> nodes = other.cluster().nodes();
        if (relay.isAlive() && region.reaches(other)) {
            other.cluster()
                    .network()
                    .carry(nodes.indexOf(relay), target, () -> nodes.get(target).receive(relayed));
        }
    }

    void onCopied() {
        region.decide(region.links().withCopying(false));
    }
}
