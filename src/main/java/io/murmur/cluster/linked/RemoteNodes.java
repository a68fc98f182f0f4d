package io.murmur.cluster.linked;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.ClusterFormat;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides which processes of one linked cluster this node exchanges messages with. Mutable, owned by a [LinkView].
///
/// A process is *admitted* if all of the following hold:
///
/// - The greeting names it. Greetings come from the link's address, so a copy at another address is never admitted.
/// - Its heartbeats arrive.
/// - Its data directory holds all that this node has seen it hold. The members of one cluster check each other in
///   the same way ([PeerProgress]).
///
/// A process that fails the last check is only left out as long as it does not serve. Its own cluster will stop it,
/// and then refill it under a new incarnation. If it does serve, none of the members that it reaches remembers more
/// than it has. Then the region has gone back in time as a whole, and it is *refused*: none of its processes is
/// admitted. Without further replicas, a new incarnation cannot be refilled, so it has the same result.
///
/// After a refusal, a new incarnation may have been refilled with the old data. It therefore fails the last check too,
/// until a majority of the members has shown data directories that pass it.
final class RemoteNodes {

    /// The time after which a process without heartbeats counts as silent.
    static final long SILENCE_MILLIS = 3_500;

    /// Limits the memory for the heartbeats of processes that no greeting names.
    private static final int PROCESSES_MAX = 1_024;

    /// The result of one check.
    ///
    /// @param admitted the latest heartbeat of each admitted process
    /// @param refused the serving members that have lost writes
    /// @param hasGoneBack whether a member says that its region has lost writes
    record Admission(SortedMap<NodeId, RegionHeartbeat> admitted, List<Greeting.Node> refused, boolean hasGoneBack) {

        boolean refusesRegion() {
            return hasGoneBack || !refused.isEmpty();
        }
    }

    private record Arrival(RegionHeartbeat heartbeat, Now last) {}

    private final Safeguards safeguards;

    /// The most that this node has seen of each member's data directory. This is stored.
    private final SortedMap<NodeId, PeerProgress> seen = new TreeMap<>();

    /// The processes that are not silent, by boot number.
    private final Map<Long, Arrival> arrivals = new LinkedHashMap<>();

    /// Since when each process that waits for its admission has been serving, by boot number.
    private final Map<Long, Now> waitingSince = new TreeMap<>();

    /// Whether the region has gone back in time, and its newer data directories have not returned. This is stored.
    private boolean hasLostWrites;

    RemoteNodes(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    void onHeartbeat(RegionHeartbeat heartbeat, Now now) {
        if (arrivals.size() < PROCESSES_MAX
                || arrivals.containsKey(heartbeat.sender().boot())) {
            arrivals.put(heartbeat.sender().boot(), new Arrival(heartbeat, now));
        }
    }

    /// Records the progress at which a process has sent a message that this node has accepted.
    void onProgress(NodeId node, long boot, long synced) {
        PeerProgress known = seen.get(node);
        if (known != null
                && known.boot() == boot
                && known.synced() < synced
                && safeguards.has(Safeguard.LINK_MESSAGES_SHOW_PROGRESS)) {
            seen.put(node, new PeerProgress(known.incarnation(), boot, synced));
        }
    }

    /// Returns whether a process of the cluster has ever been admitted. The cluster then cannot go back to a release
    /// without heartbeats.
    boolean hasSentHeartbeats() {
        return seen.values().stream().anyMatch(known -> known.boot() != Contact.NO_BOOT);
    }

    /// Returns the latest heartbeats of all processes that are not silent, including those that are not admitted.
    List<RegionHeartbeat> heartbeats(Now now) {
        arrivals.values().removeIf(arrival -> now.hasReached(arrival.last().nanosAfterMillis(SILENCE_MILLIS)));
        waitingSince.keySet().retainAll(arrivals.keySet());
        return arrivals.values().stream().map(Arrival::heartbeat).toList();
    }

    boolean isHeardAfter(long nanos) {
        return arrivals.values().stream().anyMatch(arrival -> arrival.last().hasReached(nanos));
    }

    /// Checks the processes that a current greeting names, and remembers the progress of those that it admits.
    Admission admit(Greeting peer, Now now) {
        boolean hasGoneBack = heartbeats(now).stream()
                .anyMatch(heartbeat -> heartbeat.hasGoneBack() && peer.names(heartbeat.sender()));
        hasLostWrites &= peer.nodes().stream().filter(this::isIntact).count()
                < Quorums.majorityOf(peer.nodes().size());
        List<Greeting.Node> refused = refusedIn(peer);
        if (hasGoneBack || peer.hasGoneBack() || !refused.isEmpty()) {
            hasLostWrites = true;
            return new Admission(Collections.emptySortedMap(), refused, hasGoneBack || peer.hasGoneBack());
        }
        seen.keySet().removeAll(peer.lost());
        boolean awaitsOthers = peer.nodes().stream().anyMatch(this::isUnchecked);
        SortedMap<NodeId, RegionHeartbeat> admitted = new TreeMap<>();
        for (Greeting.Node node : peer.nodes()) {
            Arrival arrival = arrivalOf(node);
            if (arrival == null) {
                rememberSoleCopy(node, peer);
            } else if (!isRolledBack(node) && !mustWait(node, arrival.heartbeat(), awaitsOthers, now)) {
                RegionHeartbeat heartbeat = arrival.heartbeat();
                seen.put(node.id(), seenOf(node).updatedWith(heartbeat.sender(), heartbeat.progress()));
                admitted.put(node.id(), heartbeat);
            }
        }
        return new Admission(admitted, List.of(), false);
    }

    /// Returns the result for a link that cannot be used.
    ///
    /// @param outdated a current greeting that is from an earlier epoch, or null
    Admission admitNone(@Nullable Greeting outdated) {
        List<Greeting.Node> refused = outdated == null ? List.of() : refusedIn(outdated);
        boolean hasGoneBack = outdated != null && outdated.hasGoneBack();
        hasLostWrites |= hasGoneBack || !refused.isEmpty();
        return new Admission(Collections.emptySortedMap(), refused, hasGoneBack);
    }

    private List<Greeting.Node> refusedIn(Greeting peer) {
        return peer.nodes().stream()
                .filter(node ->
                        isReplacedWithoutSource(node, peer) || (node.state().isReachable() && isRolledBack(node)))
                .toList();
    }

    private PeerProgress seenOf(Greeting.Node node) {
        return seen.getOrDefault(node.id(), PeerProgress.NOTHING);
    }

    private @Nullable Arrival arrivalOf(Greeting.Node node) {
        Arrival arrival = arrivals.get(node.state().processId());
        return arrival != null && arrival.heartbeat().sender().node().equals(node.id()) ? arrival : null;
    }

    private boolean isRolledBack(Greeting.Node node) {
        return arrivalOf(node) != null
                && !isIntact(node)
                && (hasLostWrites || isKnown(node))
                && safeguards.has(Safeguard.REFUSE_REGION_THAT_WENT_BACK);
    }

    /// Returns whether a process has a data directory that this node has seen, in any state.
    private boolean isKnown(Greeting.Node node) {
        Arrival arrival = arrivalOf(node);
        return arrival != null
                && seenOf(node).incarnation() == arrival.heartbeat().sender().incarnation();
    }

    /// Returns whether a process has a known data directory, with all that this node has seen it hold.
    private boolean isIntact(Greeting.Node node) {
        Arrival arrival = arrivalOf(node);
        return arrival != null
                && isKnown(node)
                && !seenOf(node)
                        .contradicts(
                                arrival.heartbeat().sender(),
                                arrival.heartbeat().progress());
    }

    /// This needs only the greeting, so it also applies to a region without heartbeats.
    private boolean isReplacedWithoutSource(Greeting.Node node, Greeting peer) {
        long incarnation = node.state().incarnation();
        return peer.holdsSoleCopies(node.id())
                && incarnation != ClusterState.UNKNOWN
                && seen.containsKey(node.id())
                && seenOf(node).incarnation() != incarnation;
    }

    private void rememberSoleCopy(Greeting.Node node, Greeting peer) {
        if (peer.holdsSoleCopies(node.id()) && node.state().incarnation() != ClusterState.UNKNOWN) {
            seen.putIfAbsent(node.id(), new PeerProgress(node.state().incarnation(), Contact.NO_BOOT, 0));
        }
    }

    /// Returns whether a known data directory serves with a new process, whose history has not arrived yet.
    private boolean isUnchecked(Greeting.Node node) {
        PeerProgress known = seenOf(node);
        return node.state().isReachable()
                && arrivalOf(node) == null
                && known.incarnation() == node.state().incarnation()
                && known.boot() != node.state().processId();
    }

    /// Returns whether a new process must wait for a check that this node cannot make yet. It may have copied from
    /// an unchecked process. Or this node does not know its data directory, which other members may know and
    /// refuse. The wait is limited, because that check may never come.
    private boolean mustWait(Greeting.Node node, RegionHeartbeat heartbeat, boolean awaitsOthers, Now now) {
        long boot = heartbeat.sender().boot();
        boolean hasUnknownPast =
                !isKnown(node) && heartbeat.progress().starts().all().size() > 1;
        if (seenOf(node).boot() == boot || !(awaitsOthers || hasUnknownPast)) {
            return false;
        }
        return !node.state().isReachable()
                || !now.hasReached(waitingSince.computeIfAbsent(boot, _ -> now).nanosAfterMillis(SILENCE_MILLIS));
    }

    void writeTo(BytesWriter out) {
        ClusterFormat.writeAll(
                List.copyOf(seen.entrySet()),
                (entry, _) -> entry.getValue().writeTo(out.i64(entry.getKey().bits())),
                out);
        out.u8(hasLostWrites ? 1 : 0);
    }

    void readFrom(BytesReader in) {
        for (int left = in.count(in.remaining()); left > 0; left--) {
            seen.put(new NodeId(in.i64()), PeerProgress.readFrom(in));
        }
        hasLostWrites = in.count(1) == 1;
    }
}
