package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Tracks the cluster's topology, which nodes are up, and how far away they are. It probes each node four times a
/// second, on a separate connection.
///
/// Unless a majority of the members is up, it also probes the seeds. The members may have new addresses, or addresses
/// that this client cannot reach. An address that was down counts as up again only after it has returned its cluster
/// id, because a different node may have taken over the address.
final class Monitor {

    private static final long PROBE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TOPOLOGY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// The age at which the current topology counts as outdated. The client then also accepts a topology with an
    /// older epoch, or a seed's topology of another cluster. The cluster may have been restored or replaced.
    private static final long OUTDATED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// How long a refused password counts. An application that reports itself unhealthy may get no more requests, and
    /// would then never log in again.
    private static final long LOGIN_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /// A node is clearly farther than another if its round trip is longer by this fraction, and by the margin.
    private static final int FARTHER_DIVISOR = 4;

    private final RoutingSettings settings;
    private final Transport transport;
    private final Map<Address, Peer> peers = new LinkedHashMap<>();
    private @Nullable Topology topology;
    private long topologyAcceptedNanos;
    private long topologyDueNanos;
    private long lastTickNanos;
    private int roundRobinIndex;
    private String lastFailure = "no node has answered yet";

    Monitor(RoutingSettings settings, Transport transport, long nowNanos) {
        this.settings = settings;
        this.transport = transport;
        this.topologyDueNanos = nowNanos;
        this.lastTickNanos = nowNanos;
    }

    @Nullable
    Topology topology() {
        return topology;
    }

    /// Returns the state of an address, or null if the address is not probed.
    @Nullable
    Peer peer(Address address) {
        return peers.get(address);
    }

    Collection<Peer> peers() {
        return peers.values();
    }

    /// Returns the reason why the last probe or connection failed. Before the first topology, it returns the reasons of
    /// all seeds, so that a seed that is down does not hide another one's refusal of the login.
    String lastFailure() {
        String ofSeeds = topology == null ? reachability().failures() : "";
        return ofSeeds.isEmpty() ? lastFailure : ofSeeds;
    }

    Reachability reachability() {
        return new Reachability(
                peers.values().stream().anyMatch(Peer::isUsable),
                peers.values().stream().anyMatch(peer -> peer.isUsable() && peer.reachesMajority),
                peers.values().stream()
                        .map(peer -> peer.isUp ? peer.loginFailure : peer.lastFailure)
                        .filter(failure -> !failure.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    /// Returns whether the majority cannot reach the member at this address, or no member has this address any
    /// more.
    boolean isCutOff(Address address) {
        return !peers.containsKey(address)
                || (topology != null
                        && topology.reachesMajority()
                        && topology.nodes().stream()
                                .anyMatch(node ->
                                        !node.isReachable() && node.address().equals(address)));
    }

    void tick(long nowNanos) {
        // If this process was paused, replies may be waiting unread, so the silence does not count against nodes.
        boolean wasPaused = nowNanos - lastTickNanos > settings.silenceTimeoutNanos() / 2;
        lastTickNanos = nowNanos;
        updatePeers(nowNanos);
        Peer topologySource = nowNanos - topologyDueNanos >= 0 ? nextTopologySource() : null;
        topologyDueNanos = topologySource != null ? nowNanos + TOPOLOGY_INTERVAL_NANOS : topologyDueNanos;
        for (Peer peer : peers.values()) {
            peer.lastReplyNanos = wasPaused ? nowNanos : peer.lastReplyNanos;
            peer.loginFailure = nowNanos - peer.loginFailedNanos > LOGIN_FAILURE_NANOS ? "" : peer.loginFailure;
            if (peer.probe != null) {
                checkProbeTimeout(peer, peer.probe, nowNanos);
            } else if (peer.equals(topologySource) || nowNanos - peer.nextProbeNanos >= 0) {
                // A node that is down is always asked for the topology, because only that reply proves its cluster.
                probe(peer, !peer.isUp || peer.equals(topologySource), nowNanos);
            }
        }
    }

    private void updatePeers(long nowNanos) {
        Set<Address> wanted = new LinkedHashSet<>();
        if (topology != null && !settings.usesOnlySeeds()) {
            topology.nodes().stream()
                    .map(Topology.Node::address)
                    .filter(address -> address.port() != 0)
                    .forEach(wanted::add);
        }
        long upCount = wanted.stream()
                .map(peers::get)
                .filter(peer -> peer != null && peer.isUp)
                .count();
        if (2 * upCount <= wanted.size()) {
            wanted.addAll(settings.seeds());
        }
        peers.keySet().retainAll(wanted);
        wanted.forEach(address -> peers.computeIfAbsent(address, newAddress -> new Peer(newAddress, nowNanos)));
    }

    private @Nullable Peer nextTopologySource() {
        List<Peer> idle = peers.values().stream()
                .filter(peer -> peer.isUp && peer.probe == null)
                .toList();
        return idle.isEmpty() ? null : idle.get(Math.floorMod(roundRobinIndex++, idle.size()));
    }

    private void probe(Peer peer, boolean asksTopology, long nowNanos) {
        List<List<byte[]>> commands = List.of(Wire.words(asksTopology ? "KV.TOPOLOGY" : "PING"));
        peer.probe = new Attempt(new Link(peer.address, Link.MONITOR), commands, false, null, nowNanos);
        peer.isAskedForTopology = asksTopology;
        peer.nextProbeNanos = nowNanos + PROBE_INTERVAL_NANOS;
        transport.send(peer.probe);
    }

    private void checkProbeTimeout(Peer peer, Attempt probe, long nowNanos) {
        long timeoutNanos = peer.isUp ? settings.silenceTimeoutNanos() : settings.connectTimeoutNanos();
        if (nowNanos - probe.sentNanos > timeoutNanos && nowNanos - peer.lastReplyNanos > timeoutNanos) {
            peer.isUp = false;
            peer.lastReplyNanos = nowNanos;
            transport.closeAll(
                    peer.address, "it has not answered for " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms");
        }
    }

    /// Schedules an early refresh of the topology, because it may have changed.
    void refreshTopologySoon(long nowNanos) {
        topologyDueNanos = nowNanos + Math.min(topologyDueNanos - nowNanos, PROBE_INTERVAL_NANOS);
    }

    void onReply(Attempt attempt, Reply reply, long nowNanos) {
        Peer peer = peers.get(attempt.link().address());
        if (peer == null) {
            return;
        }
        peer.lastReplyNanos = nowNanos;
        if (attempt.equals(peer.probe)) {
            peer.roundTrip.record(nowNanos - attempt.sentNanos);
            peer.probe = null;
            if (peer.isAskedForTopology) {
                peer.isUp = processTopology(reply, peer, nowNanos);
                peer.lastFailure = peer.isUp ? "" : lastFailure;
            }
            rankDistances();
        } else {
            peer.loginFailure = "";
        }
    }

    /// Sets the distance of each node that is up.
    private void rankDistances() {
        List<Peer> nearestFirst = peers.values().stream()
                .filter(peer -> peer.isUp)
                .sorted(Comparator.comparingLong(peer -> peer.roundTrip.nanos()))
                .toList();
        int distance = -1;
        long fartherNanos = Long.MIN_VALUE;
        for (Peer peer : nearestFirst) {
            long nanos = peer.roundTrip.nanos();
            if (nanos >= fartherNanos) {
                distance++;
                fartherNanos = nanos + Math.max(RoundTrip.MARGIN_NANOS, nanos / FARTHER_DIVISOR);
            }
            peer.distance = distance;
        }
    }

    private static void recordLinks(Peer peer, Topology received) {
        Map<String, Long> links = new HashMap<>();
        received.linkNanos()
                .forEach((name, nanos) ->
                        links.put(name, RoundTrip.steady(peer.linkNanos.getOrDefault(name, nanos), nanos)));
        peer.linkNanos = links;
    }

    /// Adopts the topology in a reply if it is acceptable. Returns whether the reply is from a node of this
    /// client's cluster.
    private boolean processTopology(Reply reply, Peer source, long nowNanos) {
        Address from = source.address;
        Topology received;
        try {
            received = Topology.parse(reply);
        } catch (IllegalStateException | NumberFormatException unusable) {
            lastFailure = from
                    + " does not answer KV.TOPOLOGY. It must be a node of a current Murmur, and the user must be"
                    + " allowed that command: " + (reply.type() == Reply.Type.ERROR ? reply : unusable.getMessage());
            return false;
        }
        recordLinks(source, received);
        source.reachesMajority = received.reachesMajority();
        Topology current = topology;
        boolean isOutdated = nowNanos - topologyAcceptedNanos >= OUTDATED_NANOS;
        if (current != null && !received.cluster().equals(current.cluster())) {
            if (!isOutdated || !settings.seeds().contains(from)) {
                lastFailure = from + " belongs to another cluster";
                return false;
            }
            // The client switches to the other cluster, so every node must prove its membership again.
            peers.values().forEach(peer -> peer.isUp = false);
        } else if (current != null
                && !isOutdated
                && (received.epoch() < current.epoch() || !received.reachesMajority())) {
            // The node belongs to this cluster, but its topology is older or it is in a minority. Ask another node.
            refreshTopologySoon(nowNanos);
            return true;
        }
        lastFailure = current == null ? "no node could be asked in time" : lastFailure;
        topology = received;
        topologyAcceptedNanos = nowNanos;
        for (Topology.Node node : received.nodes()) {
            if (!node.isReachable() && received.reachesMajority()) {
                // Subscribers on an isolated node would silently miss the messages that are published on other nodes.
                transport.close(new Link(node.address(), Link.SUBSCRIPTIONS), "the other nodes do not reach it");
            }
        }
        return true;
    }

    /// Handles a failed connection. Its node counts as down until it replies to a probe.
    void onAttemptLost(Attempt attempt, String reason, long nowNanos) {
        Peer peer = peers.get(attempt.link().address());
        boolean wasClosedByClient = attempt.link().isExclusive() && attempt.call != null && attempt.call.isEnded;
        if (peer == null || wasClosedByClient) {
            return;
        }
        lastFailure = peer.address + ": " + reason;
        peer.lastFailure = lastFailure;
        if (attempt.call != null && (reason.contains("WRONGPASS") || reason.contains("NOAUTH"))) {
            peer.loginFailure = lastFailure;
            peer.loginFailedNanos = nowNanos;
        }
        if (peer.isUp) {
            refreshTopologySoon(nowNanos);
        }
        peer.isUp = false;
        peer.probe = attempt.equals(peer.probe) ? null : peer.probe;
    }
}
