package io.murmur.leaderless.outage;

import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Records the outages between this node and the other nodes. Mutable, and not thread-safe.
///
/// Each peer goes through the states reachable, unreachable ([#recordUnreachable]), healing ([#recordReachable]) and
/// reachable again. Healing ends once this node has caught up with the peer in every shared partition
/// ([#recordAgreement]).
///
/// If a peer becomes unreachable while healing, the same outage continues, because the network may be unstable for a
/// moment. The exception is an outage that was planned or began with the start of the process: it ends, and a new
/// outage begins.
public final class OutageLog {

    /// Maximum number of past outages.
    public static final int HISTORY_SIZE_MAX = 32;
    /// Maximum number of conflicting keys in each of the two lists of an outage. Further ones are only counted.
    public static final int CONFLICTS_MAX = 100;

    private Map<NodeId, Set<Integer>> sharedPartitions;
    private final TreeMap<NodeId, OngoingOutage> ongoingOutages = new TreeMap<>();
    private final ArrayDeque<Outage> pastOutages;

    /// An outage that has not ended.
    private static final class OngoingOutage {
        private final NodeId peer;
        private final boolean sinceStart;
        private final long fromMillis;
        private final long writesBefore;
        private final Set<Integer> unsyncedPartitions;
        private final KeyTally conflicts = new KeyTally();
        private final KeyTally decisions = new KeyTally();
        private long untilMillis = Outage.NOT_YET;
        private boolean isPlanned;
        private long writes;
        private long objects;
        private long bytes;
        private long agreedMillis = Outage.NOT_YET;

        OngoingOutage(
                NodeId peer, boolean sinceStart, long fromMillis, long writesBefore, Set<Integer> unsyncedPartitions) {
            this.peer = peer;
            this.sinceStart = sinceStart;
            this.fromMillis = fromMillis;
            this.writesBefore = writesBefore;
            this.unsyncedPartitions = unsyncedPartitions;
        }

        Outage outage(long writesNow) {
            return new Outage(
                    peer,
                    sinceStart,
                    fromMillis,
                    untilMillis,
                    untilMillis == Outage.NOT_YET ? writesNow - writesBefore : writes,
                    objects,
                    bytes,
                    agreedMillis,
                    conflicts.count(),
                    conflicts.listed(),
                    decisions.count(),
                    decisions.listed(),
                    isPlanned);
        }
    }

    /// Creates the log when the process starts. All other nodes count as unreachable at first.
    ///
    /// @param sharedPartitions the partitions that this node shares with each other node
    /// @param storedHistory the history that earlier processes have stored
    /// @param nowMillis the start time of this process
    public OutageLog(Map<NodeId, Set<Integer>> sharedPartitions, OutageHistory storedHistory, long nowMillis) {
        this.sharedPartitions = Collections.unmodifiableMap(new TreeMap<>(sharedPartitions));
        this.pastOutages = new ArrayDeque<>(storedHistory.newestFirst());
        pastOutages.removeIf(outage -> !sharedPartitions.containsKey(outage.peer()));
        for (NodeId peer : this.sharedPartitions.keySet()) {
            ongoingOutages.put(peer, new OngoingOutage(peer, true, nowMillis, 0, unsyncedPartitions(peer)));
        }
    }

    /// Applies a change of the partition map. The outages of nodes that have left the cluster are removed, because
    /// they could never heal.
    ///
    /// @param current the partitions that this node shares with each other member
    /// @param joined the new members. Their absence before they joined does not count as an outage
    public void updateMembers(Map<NodeId, Set<Integer>> current, Set<NodeId> joined, long nowMillis) {
        sharedPartitions = Collections.unmodifiableMap(new TreeMap<>(current));
        pastOutages.removeIf(outage -> !current.containsKey(outage.peer()));
        joined.forEach(peer ->
                ongoingOutages.put(peer, new OngoingOutage(peer, true, nowMillis, 0, unsyncedPartitions(peer))));
        for (OngoingOutage ongoing : List.copyOf(ongoingOutages.values())) {
            ongoing.unsyncedPartitions.retainAll(unsyncedPartitions(ongoing.peer));
            if (!current.containsKey(ongoing.peer)) {
                ongoingOutages.remove(ongoing.peer);
            } else if (ongoing.untilMillis != Outage.NOT_YET) {
                endIfSynced(ongoing, nowMillis);
            }
        }
    }

    private Set<Integer> unsyncedPartitions(NodeId peer) {
        Set<Integer> partitions = sharedPartitions.get(peer);
        return partitions == null ? new TreeSet<>() : new TreeSet<>(partitions);
    }

    /// Records that `peer` is unreachable. Does nothing if it already was.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public void recordUnreachable(NodeId peer, long nowMillis, long writes) {
        OngoingOutage ongoing = ongoingOutages.get(peer);
        if (ongoing != null && ongoing.untilMillis == Outage.NOT_YET) {
            return;
        }
        if (ongoing != null && !ongoing.sinceStart && !ongoing.isPlanned) {
            // The peer was lost again while healing, so the same outage continues.
            ongoing.untilMillis = Outage.NOT_YET;
            ongoing.unsyncedPartitions.addAll(unsyncedPartitions(peer));
            return;
        }
        if (ongoing != null) {
            end(ongoing);
        }
        ongoingOutages.put(peer, new OngoingOutage(peer, false, nowMillis, writes, unsyncedPartitions(peer)));
    }

    /// Works like [#recordUnreachable] for a peer that has announced an orderly shutdown. An outage that began as a
    /// failure remains one.
    public void recordPlannedStop(NodeId peer, long nowMillis, long writes) {
        OngoingOutage earlier = ongoingOutages.get(peer);
        recordUnreachable(peer, nowMillis, writes);
        OngoingOutage ongoing = Objects.requireNonNull(ongoingOutages.get(peer));
        ongoing.isPlanned |= !ongoing.equals(earlier);
    }

    /// Records that `peer` is reachable. Does nothing if it already was.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public void recordReachable(NodeId peer, long nowMillis, long writes) {
        OngoingOutage ongoing = ongoingOutages.get(peer);
        if (ongoing != null && ongoing.untilMillis == Outage.NOT_YET) {
            ongoing.untilMillis = nowMillis;
            ongoing.writes = writes - ongoing.writesBefore;
            endIfSynced(ongoing, nowMillis);
        }
    }

    /// Records that objects from `peer` were stored on this node.
    public void recordFetched(NodeId peer, int objects, long bytes) {
        OngoingOutage ongoing = ongoingOutages.get(peer);
        if (ongoing != null) {
            ongoing.objects += objects;
            ongoing.bytes += bytes;
        }
    }

    /// Records that this node has all the data that `peer` held in these partitions a moment ago.
    ///
    /// @return whether this has healed an outage
    public boolean recordAgreement(NodeId peer, Collection<Integer> partitions, long nowMillis) {
        OngoingOutage ongoing = ongoingOutages.get(peer);
        if (ongoing == null || ongoing.untilMillis == Outage.NOT_YET) {
            return false;
        }
        ongoing.unsyncedPartitions.removeAll(partitions);
        return endIfSynced(ongoing, nowMillis);
    }

    private boolean endIfSynced(OngoingOutage ongoing, long nowMillis) {
        if (!ongoing.unsyncedPartitions.isEmpty()) {
            return false;
        }
        ongoing.agreedMillis = nowMillis;
        end(ongoing);
        return true;
    }

    private void end(OngoingOutage ongoing) {
        ongoingOutages.remove(ongoing.peer);
        pastOutages.addFirst(ongoing.outage(ongoing.writesBefore + ongoing.writes));
        while (pastOutages.size() > HISTORY_SIZE_MAX) {
            pastOutages.removeLast();
        }
    }

    /// Checks a changed object for a conflict. There is a conflict if an event from the other side of an outage was
    /// added next to an existing event without superseding it, and at least one of the two is a value.
    ///
    /// Increments and collection elements are merged, so they conflict only with deletes. An element that has a
    /// value, such as a hash field, also conflicts with another write of the same element.
    ///
    /// Concurrent decisions are recorded separately, because they conflict even if their events merge, as those of
    /// two pops do.
    public void checkForConflicts(RowChange row) {
        List<Dot> addedDots = row.addedDots();
        checkWrites(row, addedDots);
        checkDecisions(row, addedDots);
    }

    private void checkWrites(RowChange row, List<Dot> addedDots) {
        KeptEvents kept = null;
        Set<NodeId> conflictingPeers = new TreeSet<>();
        for (Dot added : addedDots) {
            OngoingOutage ongoing = ongoingOutages.get(added.actor().node());
            if (ongoing != null) {
                kept = kept == null ? new KeptEvents(row) : kept;
                if (kept.conflictWith(Objects.requireNonNull(row.after().find(added)))
                        && conflictingPeers.add(ongoing.peer)) {
                    ongoing.conflicts.add(
                            new ConflictingKey(row.partition(), row.key().owner()));
                }
            }
        }
    }

    private void checkDecisions(RowChange row, List<Dot> addedDots) {
        EarlierDecisions earlier = null;
        Set<NodeId> conflictingPeers = new TreeSet<>();
        for (Dot dot : addedDots) {
            OngoingOutage ongoing = ongoingOutages.get(dot.actor().node());
            Sibling added = Objects.requireNonNull(row.after().find(dot));
            if (ongoing != null && added.isDecision()) {
                earlier = earlier == null ? new EarlierDecisions(row) : earlier;
                if (earlier.areConcurrentWith(added) && conflictingPeers.add(ongoing.peer)) {
                    ongoing.decisions.add(
                            new ConflictingKey(row.partition(), row.key().owner()));
                }
            }
        }
    }

    /// Returns the nodes with an outage that has not healed. Their writes may conflict with local writes.
    public Set<NodeId> unhealedPeers() {
        return Collections.unmodifiableSet(new TreeSet<>(ongoingOutages.keySet()));
    }

    /// Returns the nodes that are unreachable now.
    public Set<NodeId> unreachablePeers() {
        Set<NodeId> peers = new TreeSet<>(ongoingOutages.keySet());
        peers.removeIf(peer -> Objects.requireNonNull(ongoingOutages.get(peer)).untilMillis != Outage.NOT_YET);
        return peers;
    }

    /// Returns all recorded outages.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public OutageHistory history(long writes) {
        List<Outage> outages = new ArrayList<>();
        ongoingOutages.values().forEach(ongoing -> outages.add(ongoing.outage(writes)));
        outages.sort((first, other) -> Long.compare(other.fromMillis(), first.fromMillis()));
        outages.addAll(pastOutages);
        Map<NodeId, Outage> nextOfPeer = new TreeMap<>();
        outages.replaceAll(outage -> nextOfPeer.merge(outage.peer(), outage, (next, own) -> own.completedBy(next)));
        return new OutageHistory(outages);
    }
}
