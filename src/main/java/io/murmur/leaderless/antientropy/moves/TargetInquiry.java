package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.message.TargetState;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The work on one [SyncMessage.AskTargets]. It reads the clocks of all reachable replicas of the targets' partitions.
/// Mutable.
final class TargetInquiry {
    /// The number of marks after which a reply ends. The sender asks again for the remaining targets.
    private static final int REPLY_MARKS_MAX = 2_048;

    private final NodeId asker;
    private final SyncMessage.AskTargets request;
    private final long deadlineNanos;
    private final Set<NodeId> unanswered = new TreeSet<>();
    private final Map<Integer, Map<NodeId, PartitionClock>> clocks = new TreeMap<>();

    /// The events that this node has stored and another replica lacks, by partition and replica.
    private final Map<Integer, Map<NodeId, PartitionClock>> lacking = new TreeMap<>();

    TargetInquiry(NodeId asker, SyncMessage.AskTargets request, long deadlineNanos) {
        this.asker = asker;
        this.request = request;
        this.deadlineNanos = deadlineNanos;
    }

    void begin(long correlation, ClusterState cluster, Outputs<?> out) {
        Map<NodeId, List<Integer>> asked = new TreeMap<>();
        request.marks().stream()
                .map(MoveMark::partition)
                .distinct()
                .filter(partition -> cluster.epochOf(partition) != 0 && cluster.isReplica(partition))
                .forEach(partition -> cluster.replicasOf(partition).nodes().stream()
                        .filter(cluster::isReachable)
                        .forEach(node -> asked.computeIfAbsent(node, _ -> new ArrayList<>())
                                .add(partition)));
        unanswered.addAll(asked.keySet());
        asked.forEach((node, partitions) -> out.send(node, new SyncRequest.ShowClocks(correlation, partitions)));
    }

    void onReply(NodeId from, SyncReply reply) {
        if (unanswered.remove(from) && reply instanceof SyncReply.ClocksShown(_, var shown)) {
            shown.forEach(clock -> clocks.computeIfAbsent(clock.partition(), _ -> new TreeMap<>())
                    .put(from, clock.clock()));
        }
    }

    boolean isReady(Now now) {
        return unanswered.isEmpty() || now.hasReached(deadlineNanos);
    }

    /// Sends the reply.
    void finish(
            Map<Integer, HeldPartition> held,
            OpenSpools spools,
            CompletePulls pulls,
            ClusterState cluster,
            Now now,
            Outputs<?> out) {
        List<TargetState> states = new ArrayList<>();
        int marks = 0;
        for (Iterator<MoveMark> all = request.marks().iterator(); all.hasNext() && marks < REPLY_MARKS_MAX; ) {
            MoveMark mark = all.next();
            states.add(stateOf(mark, held.get(mark.partition()), spools, pulls, cluster, now));
            marks += states.getLast().waitsFor().size();
        }
        out.send(asker, new SyncMessage.TargetsShown(request.correlation(), states));
    }

    private TargetState stateOf(
            MoveMark mark,
            @Nullable HeldPartition held,
            OpenSpools spools,
            CompletePulls pulls,
            ClusterState cluster,
            Now now) {
        PartitionClock shown =
                clocks.getOrDefault(mark.partition(), Collections.emptyMap()).get(cluster.self());
        List<HeldObject> targets = held == null ? List.of() : held.targetsOf(mark);
        if (shown == null || targets.stream().anyMatch(HeldObject::isReleased)) {
            return TargetState.PENDING;
        }
        TargetState.Arrival arrival = spreadOf(mark, held == null ? shown : held.stored(), cluster);
        Dot written = mark.written();
        PartitionClock received = held == null ? shown : held.received();
        boolean isMissing = arrival != TargetState.Arrival.PENDING
                && received.appliedOf(written.actor()).contiguousTo() < written.counter();
        long fetchedAgoMillis = isMissing ? pulls.onTargetMissing(mark.partition(), cluster, now) : TargetState.NEVER;
        // Pulls also complete while a spool waits for rows that the sender lacks. That target is late, and not lost.
        return new TargetState(
                isMissing ? TargetState.Arrival.MISSING : arrival,
                isMissing && spools.mayHoldTargetOf(mark) ? TargetState.NEVER : fetchedAgoMillis,
                targets.stream().anyMatch(HeldObject::holdsValue),
                targets.stream()
                        .flatMap(target -> target.marks().stream())
                        .distinct()
                        .toList());
    }

    /// Returns how many replicas have the events up to the mark that this node has stored.
    private TargetState.Arrival spreadOf(MoveMark mark, PartitionClock stored, ClusterState cluster) {
        Map<NodeId, PartitionClock> lacked = lacking.computeIfAbsent(mark.partition(), partition -> {
            Map<NodeId, PartitionClock> byReplica = new TreeMap<>();
            Objects.requireNonNull(clocks.get(partition))
                    .forEach((node, clock) -> byReplica.put(node, stored.minus(clock)));
            return byReplica;
        });
        Predicate<NodeId> hasEvents = node -> {
            PartitionClock lacks = lacked.get(node);
            IntervalSet counters =
                    lacks == null ? null : lacks.appliedOf(mark.written().actor());
            return counters != null
                    && (counters.isEmpty() || counters.from(0) > mark.written().counter());
        };
        List<NodeId> replicas = cluster.replicasOf(mark.partition()).nodes();
        if (replicas.stream().filter(hasEvents).count() < Quorums.majorityOf(replicas.size())) {
            return TargetState.Arrival.PENDING;
        }
        return replicas.stream().filter(cluster::isReachable).allMatch(hasEvents)
                ? TargetState.Arrival.ON_ALL
                : TargetState.Arrival.ON_MAJORITY;
    }
}
