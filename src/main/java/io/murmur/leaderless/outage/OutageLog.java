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
    private final TreeMap<NodeId, Running> running = new TreeMap<>();
    private final ArrayDeque<Outage> ended;

    /// An outage that has not ended.
    private static final class Running {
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

        Running(NodeId peer, boolean sinceStart, long fromMillis, long writesBefore, Set<Integer> unsettled) {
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
            running.put(peer, new Running(peer, true, nowMillis, 0, unsettled(peer)));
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
        joined.forEach(peer -> running.put(peer, new Running(peer, true, nowMillis, 0, unsettled(peer))));
        for (Running cut : List.copyOf(running.values())) {
            cut.unsettled.retainAll(unsettled(cut.peer));
            if (!current.containsKey(cut.peer)) {
                running.remove(cut.peer);
            } else if (cut.untilMillis != Outage.NOT_YET) {
                settle(cut, nowMillis);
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
        Running cut = running.get(peer);
        if (cut != null && cut.untilMillis == Outage.NOT_YET) {
            return;
        }
        if (cut != null && !cut.sinceStart) {
            cut.untilMillis = Outage.NOT_YET;
            cut.unsettled.addAll(unsettled(peer));
            return;
        }
        if (cut != null) {
            end(cut);
        }
        running.put(peer, new Running(peer, false, nowMillis, writes, unsettled(peer)));
    }

    /// Records that `peer` is reachable. Does nothing if it already was.
    ///
    /// @param writes the number of writes that this node has coordinated since it started
    public void found(NodeId peer, long nowMillis, long writes) {
        Running cut = running.get(peer);
        if (cut != null && cut.untilMillis == Outage.NOT_YET) {
            cut.untilMillis = nowMillis;
            cut.writes = writes - cut.writesBefore;
            settle(cut, nowMillis);
        }
    }

    /// Records that objects from `peer` were stored on this node.
    public void fetched(NodeId peer, int objects, long bytes) {
        Running cut = running.get(peer);
        if (cut != null) {
            cut.objects += objects;
            cut.bytes += bytes;
        }
    }

    /// Records that this node has all the data that `peer` held in these partitions a moment ago.
    ///
    /// @return whether this has healed an outage
    public boolean agreed(NodeId peer, Collection<Integer> partitions, long nowMillis) {
        Running cut = running.get(peer);
        if (cut == null || cut.untilMillis == Outage.NOT_YET) {
            return false;
        }
        cut.unsettled.removeAll(partitions);
        return settle(cut, nowMillis);
    }

    private boolean settle(Running cut, long nowMillis) {
        if (!cut.unsettled.isEmpty()) {
            return false;
        }
        cut.agreedMillis = nowMillis;
        end(cut);
        return true;
    }

    private void end(Running cut) {
        running.remove(cut.peer);
        ended.addFirst(cut.outage(cut.writesBefore + cut.writes));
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
            Running cut = running.get(sibling.dot().actor().node());
            if (cut != null && !row.before().holds(sibling.dot()) && hasRival(row, sibling)) {
                cut.add(new ConflictingKey(row.partition(), row.key()));
            }
        }
    }

    private static boolean hasRival(RowChange row, Sibling newcomer) {
        return row.after().siblings().stream()
                .anyMatch(other -> row.before().holds(other.dot()) && areRivals(other, newcomer));
    }

    private static boolean areRivals(Sibling one, Sibling other) {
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
    public OutageHistory cuts(long writes) {
        List<Outage> all = new ArrayList<>();
        running.values().forEach(cut -> all.add(cut.outage(writes)));
        all.sort((one, other) -> Long.compare(other.fromMillis(), one.fromMillis()));
        all.addAll(ended);
        return new OutageHistory(all);
    }
}
