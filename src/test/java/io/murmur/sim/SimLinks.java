package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkFault;
import io.murmur.cluster.linked.LinkHealth;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.linked.LinkView;
import io.murmur.cluster.linked.RegionHeartbeat;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.membership.peers.RebuildFence;
import io.murmur.transport.wire.message.Relayed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One node's end of the links to other regions. As on a real node, each link is a connection to any node of the other
/// region, which returns its greeting and relays heartbeats and messages.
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
    private RebuildFence fence;
    private boolean isBroken;

    SimLinks(SimRegion region, SimNode node, World world, Safeguards safeguards) {
        this.region = region;
        this.node = node;
        this.world = world;
        this.random = world.stream();
        this.safeguards = safeguards;
        this.view = new LinkView(safeguards);
        this.fence = new RebuildFence(safeguards);
    }

    /// Continues with what the last process has stored.
    void restart() {
        view = node.hasLostData() ? new LinkView(safeguards) : LinkView.decode(view.encode(), safeguards);
        known = region.linksOf(node.disk().rebuildEpoch());
        fence = new RebuildFence(safeguards);
        fence.require(known.origin().epoch());
        region.noteProcess(node.introduction().boot(), known.origin().epoch());
        if (hasOldData()) {
            region.teach(node);
        }
        relays.clear();
        update();
    }

    /// Lets the node learn the region's latest epoch.
    void learn() {
        if (!hasOldData()) {
            known = region.links();
            update();
        } else if (node.isAlive()) {
            view = new LinkView(safeguards);
            node.discardData(region.links().origin().epoch(), !region.links().isCopying());
        }
    }

    /// Returns whether the node has not followed the region's last rebuild yet.
    boolean hasOldData() {
        return node.disk().rebuildEpoch() != region.links().origin().epoch();
    }

    /// A real node cannot learn of a plan without learning of an earlier rebuild.
    void onEpoch(long epoch) {
        if (hasOldData() && region.isAfterRebuild(epoch)) {
            world.after(0, this::learn);
        }
    }

    /// Returns whether the node takes in a message of another member.
    boolean admits(Envelope envelope) {
        Peer sender = envelope.sender();
        if (envelope.message() instanceof SimPeers.Heartbeat) {
            fence.record(sender.node(), sender.incarnation(), region.rebuildEpochOf(sender.boot()));
        }
        return fence.admits(sender.node(), sender.incarnation());
    }

    Greeting greeting() {
        PartitionMap map = node.known().partitionMap();
        List<NodeId> lost = region.cluster().shared().ids().stream()
                .filter(node.known()::isLost)
                .toList();
        return new Greeting(
                        region.idWith(known),
                        0,
                        Feature.ownLevel(),
                        map,
                        node.describeMembers(),
                        lost,
                        known,
                        List.of())
                .withGoneBack(view.hasGoneBack());
    }

    LinkRules rules() {
        return view.rules(greeting());
    }

    /// Returns the state of the link to a region, or null if this node does not know of that link.
    @Nullable
    LinkHealth healthOf(SimRegion other) {
        Links.Link link = known.named(other.name());
        return link == null ? null : view.healthOf(link.cluster());
    }

    /// Sets whether this node's connections fail, as with a wrong password. It still accepts connections.
    void setBroken(boolean breaks) {
        isBroken = breaks;
    }

    /// Returns the action that puts back the file in which the node stores its view.
    Runnable snapshot() {
        byte[] file = view.encode();
        return () -> view = LinkView.decode(file, safeguards);
    }

    void poll() {
        for (SimRegion other : region.all()) {
            Links.Link link = known.named(other.name());
            SimNode relay = link == null ? null : relayOf(other);
            if (link != null && relay == null) {
                view.onFailure(link.cluster(), LinkFault.Cause.NETWORK, "no connection");
            } else if (link != null && relay != null) {
                Greeting peer = Objects.requireNonNull(relay.links()).greeting();
                view.onGreeting(link, greeting(), peer);
                if (known.equals(region.links()) && rules().isSuccessor(link, peer)) {
                    region.decide(rules().replace(link.name(), link.address(), peer));
                }
            }
        }
        update();
        List.copyOf(relays.keySet()).forEach(this::sendHeartbeat);
    }

    private void sendHeartbeat(SimRegion other) {
        LinkHealth health = healthOf(other);
        SimNode relay = Objects.requireNonNull(relays.get(other));
        if (health != null) {
            Relayed relayed = Relayed.of(health.heartbeat(node.report()));
            world.after(
                    region.delayNanos(random),
                    () -> IntStream.range(0, other.cluster().size())
                            .forEach(target -> relay(other, relay, target, relayed)));
        }
        if (health == null || !health.isUp()) {
            relays.remove(other);
        }
    }

    private @Nullable SimNode relayOf(SimRegion other) {
        List<SimNode> nodes = other.members();
        SimNode relay = relays.computeIfAbsent(other, _ -> nodes.get(random.nextInt(nodes.size())));
        if (isBroken || !relay.isAlive() || !region.reaches(other)) {
            relays.remove(other);
            return null;
        }
        return relay;
    }

    private void update() {
        node.setLinked(view.update(greeting(), node.introduction(), now()));
    }

    /// The nodes greet each other five times as often as real ones, so silence counts five times as much.
    private Now now() {
        return new Now(5 * world.nanos(), world.wallMillis());
    }

    void send(NodeId to, Message message) {
        if (region.holdsPulls() && message instanceof SyncMessage) {
            return;
        }
        var stamp = new Relayed.Stamp(node.introduction().boot(), node.report().synced());
        Relayed relayed = Relayed.of(node.known(), to, message, stamp);
        for (SimRegion other : region.all()) {
            int target = other.cluster().shared().indexOf(to);
            SimNode relay = relayed == null || target < 0 ? null : relayOf(other);
            if (relayed != null && relay != null) {
                world.trace(relayed.body().bytes());
                region.cluster()
                        .shared()
                        .history()
                        .judged("links." + message.getClass().getSimpleName());
                world.after(region.transitNanos(relayed, random), () -> relay(other, relay, target, relayed));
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

    /// Takes in a heartbeat, or returns the message if this node accepts it.
    ///
    /// @param isForThisProcess whether the message is addressed to the running process
    @Nullable
    Message accept(Relayed relayed, boolean isForThisProcess) {
        RegionHeartbeat heartbeat = relayed.heartbeat();
        if (heartbeat != null) {
            view.onHeartbeat(heartbeat, now());
            return null;
        } else if (!isForThisProcess || !relayed.isAdmittedBy(node.known(), true)) {
            return null;
        }
        Relayed.Stamp stamp = Objects.requireNonNull(relayed.stamp());
        view.onProgress(relayed.sender(), stamp.boot(), stamp.progress());
        return relayed.message();
    }

    boolean hasWan() {
        return region.hasWan();
    }

    void onCopied() {
        if (!hasOldData()) {
            region.decide(region.links().withCopying(false));
        }
    }
}
