package io.murmur.leaderless.outage;

import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Records the outages between this node and the other nodes. Mutable, and not thread-safe.
///
/// Each peer goes through the states reachable, unreachable ([#lost]), healing ([#found]) and reachable again.
/// Healing ends once both nodes have held the same data in every shared partition ([#agreed]).
///
/// If a peer becomes unreachable while healing, the same outage continues, because the network may be unstable for a
/// moment. The exception is an outage that began with the start of the process: it ends, and a new outage begins.
public final class OutageLog {

    /// Maximum number of past outages.
    public static final int KEPT_MAX = 32;
    /// Maximum number of conflicting keys that are stored for an outage. Further ones are only counted.
    public static final int CONFLICTS_MAX = 100;

    private static final int CONFLICT_BYTES_MAX = 16 << 10;

    private Map<NodeId, Set<Integer>> shared;
    private final TreeMap<NodeId, OngoingOutage> running = new TreeMap<>();
    private final ArrayDeque<Outage> ended;

    /// An outage that has not ended.
    private static final class OngoingOutage {
        private final NodeId peer;
        private final boolean sinceStart;
        private final long fromMillis;
        private final long writesBefore;
        private final Set<Integer> unsettled;
        private final Set<ConflictingKey> conflicts = new LinkedHashSet<>();
        private long untilMillis = Outage.NOT_YET;
        private long writes;
        private long objects;
        private long bytes;
        private long agreedMillis = Outage.NOT_YET;
        private long conflictCount;
        private int conflictBytes;

        OngoingOutage(NodeId peer, boolean sinceStart, long fromMillis, long writesBefore, Set<Integer> unsettled) {
            this.peer = peer;
            this.sinceStart = sinceStart;
            this.fromMillis = fromMillis;
            this.writesBefore = writesBefore;
            this.unsettled = unsettled;
        }

        /// Records a conflicting key. A key may change several times before its conflict is resolved. It is
        /// counted once if it fits into the stored list, and otherwise once for each change.
        void add(ConflictingKey conflict) {
            if (conflicts.contains(conflict)) {
                return;
            }
            conflictCount++;
            int keyBytes = conflict.key().bytes().length;
            if (conflicts.size() < CONFLICTS_MAX && conflictBytes + keyBytes <= CONFLICT_BYTES_MAX) {
                conflicts.add(conflict);
                conflictBytes += keyBytes;
            }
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
                    conflictCount,
                    new ArrayList<>(conflicts));
        }
    }

    /// Creates the log when the process starts. All other nodes count as unreachable at first.
    ///
    /// @param shared the partitions that this node shares with each other node
    /// @param before the history that earlier processes have stored
    /// @param nowMillis the start time of this process
    public OutageLog(Map<NodeId, Set<Integer>> shared, OutageHistory before, long nowMillis) {
        this.shared = Collections.unmodifiableMap(new TreeMap<>(shared));
        this.ended = new ArrayDeque<>(before.newestFirst());
        ended.removeIf(outage -> !shared.containsKey(outage.peer()));
        for (NodeId peer : this.shared.keySet()) {
            running.put(peer, new OngoingOutage(peer, true, nowMillis, 0, unsettled(peer)));
        }
    }

    /// Applies a change of the partition map. The outages of nodes that have left the cluster are removed, because
    /// they could never heal.
    ///
    /// @param current the partitions that this node shares with each other member
    /// @param joined the new members. Their absence before they joined does not count as an outage
    public void follow(Map<NodeId, Set<Integer>> current, Set<NodeId> joined, long nowMillis) {
        shared = Collections.unmodifiableMap(new TreeMap<>(current));
        ended.removeIf(outage -> !current.containsKey(outage.peer()));
        joined.forEach(peer -> running.put(peer, new OngoingOutage(peer, true, nowMillis, 0, unsettled(peer))));
        for (OngoingOutage ongoing : List.copyOf(running.values())) {
            ongoing.unsettled.retainAll(unsettled(ongoing.peer));
            if (!current.containsKey(ongoing.peer)) {
                running.remove(ongoing.peer);
            } else if (ongoing.untilMillis != Outage.NOT_YET) {
                settle(ongoing, nowMillis);
            }
        }
    }

    private Set<Integer> unsettled(NodeId peer) {
        Set<Integer> partitions = shared.get(peer);
        return partitions == null ? new TreeSet<>() : new TreeSet<>(partitions);
    }

    /// Records that `peer` is unreachable. Does nothing if it already was.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public void lost(NodeId peer, long nowMillis, long writes) {
        OngoingOutage ongoing = running.get(peer);
        if (ongoing != null && ongoing.untilMillis == Outage.NOT_YET) {
            return;
        }
        if (ongoing != null && !ongoing.sinceStart) {
            // The peer was lost again while healing, so the same outage continues.
            ongoing.untilMillis = Outage.NOT_YET;
            ongoing.unsettled.addAll(unsettled(peer));
            return;
        }
        if (ongoing != null) {
            end(ongoing);
        }
        running.put(peer, new OngoingOutage(peer, false, nowMillis, writes, unsettled(peer)));
    }

    /// Records that `peer` is reachable. Does nothing if it already was.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public void found(NodeId peer, long nowMillis, long writes) {
        OngoingOutage ongoing = running.get(peer);
        if (ongoing != null && ongoing.untilMillis == Outage.NOT_YET) {
            ongoing.untilMillis = nowMillis;
            ongoing.writes = writes - ongoing.writesBefore;
            settle(ongoing, nowMillis);
        }
    }

    /// Records that objects from `peer` were stored on this node.
    public void fetched(NodeId peer, int objects, long bytes) {
        OngoingOutage ongoing = running.get(peer);
        if (ongoing != null) {
            ongoing.objects += objects;
            ongoing.bytes += bytes;
        }
    }

    /// Records that this node has all the data that `peer` held in these partitions a moment ago.
    ///
    /// @return whether this has healed an outage
    public boolean agreed(NodeId peer, Collection<Integer> partitions, long nowMillis) {
        OngoingOutage ongoing = running.get(peer);
        if (ongoing == null || ongoing.untilMillis == Outage.NOT_YET) {
            return false;
        }
        ongoing.unsettled.removeAll(partitions);
        return settle(ongoing, nowMillis);
    }

    private boolean settle(OngoingOutage ongoing, long nowMillis) {
        if (!ongoing.unsettled.isEmpty()) {
            return false;
        }
        ongoing.agreedMillis = nowMillis;
        end(ongoing);
        return true;
    }

    private void end(OngoingOutage ongoing) {
        running.remove(ongoing.peer);
        ended.addFirst(ongoing.outage(ongoing.writesBefore + ongoing.writes));
        while (ended.size() > KEPT_MAX) {
            ended.removeLast();
        }
    }

    /// Checks a changed object for a conflict. There is a conflict if an event from the other side of an outage was
    /// added next to an existing event without superseding it, and at least one of the two is a value.
    ///
    /// Increments and collection elements are merged, so they conflict only with deletes. An element that has a
    /// value, such as a hash field, also conflicts with another write of the same element.
    public void stored(RowChange row) {
        for (Sibling sibling : row.after().siblings()) {
            OngoingOutage ongoing = running.get(sibling.dot().actor().node());
            if (ongoing != null && !row.before().holds(sibling.dot()) && hasConflict(row, sibling)) {
                ongoing.add(new ConflictingKey(row.partition(), row.key()));
            }
        }
    }

    private static boolean hasConflict(RowChange row, Sibling newcomer) {
        return row.after().siblings().stream()
                .anyMatch(other -> row.before().holds(other.dot()) && areInConflict(other, newcomer));
    }

    private static boolean areInConflict(Sibling one, Sibling other) {
        if (one.isExpiry() || other.isExpiry() || !(one.isValue() || other.isValue())) {
            return false;
        }
        boolean isMerged = one.part() != null || other.part() != null;
        return !isMerged || one.isDelete() || other.isDelete() || areOneField(one, other);
    }

    private static boolean areOneField(Sibling one, Sibling other) {
        Element element = one.element();
        return element != null && one.value() != null && other.value() != null && element.equals(other.element());
    }

    /// Returns the nodes with an outage that has not healed. Their writes may conflict with local writes.
    public Set<NodeId> apart() {
        return Collections.unmodifiableSet(new TreeSet<>(running.keySet()));
    }

    /// Returns all recorded outages.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public OutageHistory history(long writes) {
        List<Outage> all = new ArrayList<>();
        running.values().forEach(ongoing -> all.add(ongoing.outage(writes)));
        all.sort((one, other) -> Long.compare(other.fromMillis(), one.fromMillis()));
        all.addAll(ended);
        return new OutageHistory(all);
    }
}
