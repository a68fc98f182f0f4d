package io.murmur.cluster.linked;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.ClusterFormat;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one node has heard from the linked clusters. Mutable and not thread-safe.
///
/// The node stores this view, so that a restart during a cut keeps the age of the cut, the lag, and what it has seen of
/// the other side. The view also keeps a node from following a greeting of an earlier epoch, whose sender may have been
/// declared lost.
public final class LinkView {

    private static final RegionHeartbeat.Failure NOT_CONNECTED =
            new RegionHeartbeat.Failure(LinkFault.Cause.NETWORK, "this node has not connected yet");

    /// A heartbeat that arrives this soon after a failure may have been sent before it.
    private static final long IN_FLIGHT_MILLIS = 1_000;

    private static final class Heard {
        private final RemoteNodes nodes;
        private Backlog backlog = new Backlog(LinkedCluster.UP);
        private @Nullable Greeting greeting;

        /// Why the last contact failed, or null if it brought `greeting`.
        private RegionHeartbeat.@Nullable Failure failure = NOT_CONNECTED;

        /// The greeting of the last contact, if it was from an earlier epoch. Its region may have gone back in time.
        private @Nullable Greeting outdated;

        /// When the contacts began to fail, or null if the last one has succeeded.
        private @Nullable Now failingSince;

        private @Nullable RegionHeartbeat reply;
        private @Nullable LinkHealth health;
        private long downSinceMillis = LinkedCluster.UP;

        Heard(Safeguards safeguards) {
            this.nodes = new RemoteNodes(safeguards);
        }
    }

    private final Safeguards safeguards;
    private final Map<ClusterId, Heard> heard = new LinkedHashMap<>();
    private List<Object> lastInputs = List.of();
    private LinkedClusters state = LinkedClusters.NONE;

    /// The incarnation with which this node has last been linked.
    private long incarnation = ClusterState.UNKNOWN;

    /// Whether this region has lost writes that it had sent or confirmed. That lasts until it has no link. The other
    /// regions alone would forget it, because a data directory lists only its last starts.
    private boolean hasGoneBack;

    public LinkView(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    private Heard of(ClusterId cluster) {
        return heard.computeIfAbsent(cluster, _ -> new Heard(safeguards));
    }

    /// Records the greeting that has arrived from the address of `link`.
    public void onGreeting(Link link, Greeting own, Greeting peer) {
        Heard last = of(link.cluster());
        if (!peer.cluster().equals(link.cluster())
                || !peer.map().partitions().equals(own.map().partitions())) {
            onFailure(
                    link.cluster(),
                    LinkFault.Cause.SETTINGS,
                    String.valueOf(rules(own).problemOf(link, peer)));
        } else if (last.greeting != null
                && last.greeting.recovery() >= peer.recovery()
                && last.greeting.map().epoch() > peer.map().epoch()) {
            onFailure(
                    link.cluster(),
                    LinkFault.Cause.SETTINGS,
                    "the node that answers at " + link.address() + " has an outdated view of its cluster");
            last.outdated = peer;
        } else {
            last.greeting = peer;
            last.failure = null;
            last.outdated = null;
        }
    }

    public void onFailure(ClusterId cluster, LinkFault.Cause cause, String reason) {
        of(cluster).failure = new RegionHeartbeat.Failure(cause, reason);
        of(cluster).reply = null;
        of(cluster).outdated = null;
    }

    /// Records a heartbeat that has come over the other cluster's connections.
    public void onHeartbeat(RegionHeartbeat heartbeat, Now now) {
        Heard last = heard.get(heartbeat.cluster());
        if (last != null) {
            last.nodes.onHeartbeat(heartbeat, now);
        }
    }

    /// Records the reply to a heartbeat of this node. It only explains faults, because it does not show that the other
    /// cluster can open connections.
    public void onReply(ClusterId cluster, @Nullable RegionHeartbeat reply) {
        of(cluster).reply = reply;
    }

    /// Records the progress at which a process has sent a message that this node has accepted.
    public void onProgress(NodeId node, long boot, long synced) {
        heard.values().forEach(last -> last.nodes.onProgress(node, boot, synced));
    }

    /// Records the age of the oldest write that a linked cluster may lack.
    ///
    /// @param isWhole false while this node has not caught up since its start or a cut
    public void onLag(ClusterId cluster, long behindMillis, boolean isWhole, Now now) {
        Heard last = of(cluster);
        last.backlog.onLag(behindMillis, isWhole && last.downSinceMillis == LinkedCluster.UP, now.wallMillis());
    }

    public @Nullable Greeting greetingOf(ClusterId cluster) {
        return of(cluster).greeting;
    }

    /// Returns the state of a link at the last [#update], or null if it did not exist then.
    public @Nullable LinkHealth healthOf(ClusterId cluster) {
        return of(cluster).health;
    }

    public boolean hasGoneBack() {
        return hasGoneBack;
    }

    public LinkRules rules(Greeting own) {
        return new LinkRules(
                own,
                own.links().current().stream()
                        .flatMap(link -> Stream.ofNullable(greetingOf(link.cluster())))
                        .toList(),
                safeguards);
    }

    /// Judges all links, and returns the state for the protocols. The result stays the same object while nothing
    /// changes.
    public LinkedClusters update(Greeting own, Introduction self, Now now) {
        heard.keySet().removeIf(cluster -> !own.links().includes(cluster));
        checkOwnHistory(own, self, now);
        List<Object> inputs = new ArrayList<>(List.of(own.cluster(), own.links()));
        Set<NodeId> cutOff = new TreeSet<>();
        for (Link link : own.links().current()) {
            Heard last = of(link.cluster());
            LinkHealth health = judge(link, own.withGoneBack(hasGoneBack), self, now);
            last.health = health;
            last.downSinceMillis = health.isUp() ? LinkedCluster.UP : Math.min(last.downSinceMillis, now.wallMillis());
            cutOff.addAll(safeguards.has(Safeguard.GATEWAY_NEEDS_LINK) ? health.cutOff() : List.of());
            inputs.add(Arrays.asList(
                    last.greeting,
                    membersOf(health),
                    health.usesHeartbeats(),
                    last.downSinceMillis,
                    last.backlog.sinceMillis()));
        }
        inputs.add(cutOff);
        if (!inputs.equals(lastInputs)) {
            lastInputs = inputs;
            List<NodeId> living = rules(own).livingNodes();
            state = new LinkedClusters(
                    own.cluster(),
                    own.links().current().stream()
                            .map(link -> stateOf(link, living))
                            .toList(),
                    new TreeSet<>(own.links().withoutLost(living).lost()),
                    own.links().isCopying(),
                    cutOff,
                    own.links().origin().source());
        }
        return state;
    }

    /// Notices that this region has gone back in time: another region refuses this process, or this node has lost data
    /// of which it had the only copy.
    private void checkOwnHistory(Greeting own, Introduction self, Now now) {
        boolean isRefused = heard.values().stream()
                .flatMap(last -> last.nodes.heartbeats(now).stream())
                .anyMatch(heartbeat -> heartbeat.refused().contains(self.boot()));
        boolean hasLostSoleCopies = incarnation != ClusterState.UNKNOWN
                && incarnation != self.incarnation()
                && own.holdsSoleCopies(self.node());
        boolean isLinked = !own.links().current().isEmpty();
        hasGoneBack = isLinked && (hasGoneBack || isRefused || hasLostSoleCopies);
        incarnation = isLinked ? self.incarnation() : ClusterState.UNKNOWN;
    }

    private LinkHealth judge(Link link, Greeting own, Introduction self, Now now) {
        Heard last = of(link.cluster());
        Greeting peer = last.greeting;
        Now failingSince = last.failure == null ? null : Objects.requireNonNullElse(last.failingSince, now);
        last.failingSince = failingSince;
        String objection = peer == null ? null : rules(own).problemOf(link, peer);
        boolean usesHeartbeats = last.nodes.hasSentHeartbeats()
                || (peer != null && Feature.LINK_HEARTBEATS.isAvailableAt(Math.min(own.level(), peer.level())));
        return new LinkHealth(
                link,
                self,
                own,
                peer,
                last.failure,
                objection,
                usesHeartbeats,
                peer == null || last.failure != null || objection != null
                        ? last.nodes.admitNone(last.outdated)
                        : last.nodes.admit(peer, now),
                last.nodes.heartbeats(now),
                failingSince != null && last.nodes.isHeardAfter(failingSince.nanosAfterMillis(IN_FLIGHT_MILLIS)),
                last.reply);
    }

    /// Returns the members of a linked cluster as the protocols see them. One that is not admitted counts as silent,
    /// and one that does not admit this node as unreachable.
    private static Map<NodeId, ClusterState.Member> membersOf(LinkHealth health) {
        Map<NodeId, ClusterState.Member> members = new TreeMap<>();
        Greeting peer = health.peer();
        for (Greeting.Node node : peer == null ? List.<Greeting.Node>of() : peer.nodes()) {
            members.put(
                    node.id(),
                    new ClusterState.Member(
                            node.state().incarnation(),
                            health.admits(node.id()) ? node.state().processId() : ClusterState.SILENT,
                            health.isConnected(node.id()) && node.state().isReachable()));
        }
        return members;
    }

    private LinkedCluster stateOf(Link link, List<NodeId> living) {
        Heard last = of(link.cluster());
        Greeting peer = last.greeting;
        LinkHealth health = Objects.requireNonNull(last.health);
        return new LinkedCluster(
                link.cluster(),
                peer == null
                        ? null
                        : peer.withLinks(peer.links().withoutLost(living)).stateOf(membersOf(health)),
                peer == null || peer.links().isCopying(),
                last.downSinceMillis,
                peer == null ? 0 : peer.level(),
                Math.min(last.downSinceMillis, last.backlog.sinceMillis()),
                !health.furtherLinks().isEmpty());
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(4096);
        ClusterFormat.writeAll(
                List.copyOf(heard.entrySet()),
                (entry, _) -> {
                    Greeting greeting = entry.getValue().greeting;
                    entry.getKey().writeTo(out);
                    out.i64(entry.getValue().downSinceMillis).bytes(greeting == null ? new byte[0] : greeting.encode());
                },
                out);
        out.i64(incarnation).u8(hasGoneBack ? 1 : 0);
        for (Heard last : heard.values()) {
            last.nodes.writeTo(out.i64(last.backlog.completeUntilMillis()));
        }
        return out.toByteArray();
    }

    /// Returns the view of a process that has just started. No link is connected.
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the bytes are not a view
    public static LinkView decode(byte[] bytes, Safeguards safeguards) {
        LinkView view = new LinkView(safeguards);
        BytesReader in = new BytesReader(bytes);
        for (int left = in.count(in.remaining()); left > 0; left--) {
            Heard last = view.of(ClusterId.readFrom(in));
            last.downSinceMillis = in.i64();
            byte[] greeting = in.bytes();
            last.greeting = greeting.length == 0 ? null : Greeting.decode(greeting);
        }
        // The file of 0.7 ends here.
        if (in.remaining() > 0) {
            view.incarnation = in.i64();
            view.hasGoneBack = in.count(1) == 1;
            for (Heard last : view.heard.values()) {
                last.backlog = new Backlog(in.i64());
                last.nodes.readFrom(in);
            }
        }
        return view;
    }
}
