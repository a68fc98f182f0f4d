package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.audit.AuditReport.Statement;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The first phase of an audit. It compares the clocks and Merkle roots of the replicas until each partition has been
/// found equal once.
///
/// Each round asks all replicas of the remaining partitions, and waits until each of them has replied or counts as
/// silent. After a pause the next round starts, unless no partition is left or the timeout has expired.
final class ClockComparison implements AuditPhase {

    private final Kit kit;
    private final SortedSet<Integer> left = new TreeSet<>();
    private final SortedSet<NodeId> waitingFor = new TreeSet<>();
    private final SortedMap<Integer, SortedMap<NodeId, Statement>> round = new TreeMap<>();
    private long untilNanos;
    private long againNanos;
    private boolean hasLooked;
    private boolean isDone;

    ClockComparison(Kit kit) {
        this.kit = kit;
        kit.findings().cases().forEach(each -> left.add(each.partition()));
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        askAll(now, out);
    }

    private void askAll(Now now, Outputs<?> out) {
        round.clear();
        SortedMap<NodeId, SortedSet<Integer>> owned = new TreeMap<>();
        for (Integer partition : left) {
            for (NodeId replica : kit.findings().replicasOf(partition)) {
                if (kit.speaks(replica)) {
                    owned.computeIfAbsent(replica, _ -> new TreeSet<>()).add(partition);
                }
            }
        }
        waitingFor.addAll(owned.keySet());
        for (Map.Entry<NodeId, SortedSet<Integer>> entry : owned.entrySet()) {
            List<Integer> partitions = List.copyOf(entry.getValue());
            kit.requests()
                    .ask(entry.getKey(), correlation -> new SyncRequest.ShowClocks(correlation, partitions), now, out);
        }
        judgeWhenComplete(now);
    }

    @Override
    public void answered(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        waitingFor.remove(from);
        if (reply instanceof SyncReply.ClocksShown(_, var clocks)) {
            clocks.forEach(clock -> note(from, clock));
        } else if (reply instanceof SyncReply.Declined(_, var reason)) {
            kit.findings().decline(from, reason);
        }
        judgeWhenComplete(now);
    }

    private void note(NodeId from, ReplicaClock clock) {
        if (left.contains(clock.partition())) {
            PartitionClock applied = clock.clock();
            var said = new Statement(from, clock.epoch(), applied.digest(), applied.size(), clock.root());
            round.computeIfAbsent(clock.partition(), _ -> new TreeMap<>()).put(from, said);
            kit.findings().of(clock.partition()).state(said);
        }
    }

    private void judgeWhenComplete(Now now) {
        if (!waitingFor.isEmpty()) {
            return;
        }
        if (!hasLooked) {
            hasLooked = true;
            untilNanos = now.nanosAfterMillis(kit.settings().patienceMillis());
        }
        left.removeIf(this::isJudged);
        isDone = left.isEmpty() || now.hasReached(untilNanos);
        againNanos = now.nanosAfterMillis(kit.settings().pauseMillis());
    }

    private boolean isJudged(Integer partition) {
        var said = round.getOrDefault(partition, new TreeMap<>()).values();
        long states =
                said.stream().map(ClockComparison::withoutReplica).distinct().count();
        boolean all = said.size() == kit.findings().replicasOf(partition).size();
        if (states <= 1) {
            kit.findings().of(partition).judge(all ? Verdict.AGREED : Verdict.INCOMPLETE);
        }
        return states <= 1;
    }

    private static List<Long> withoutReplica(Statement said) {
        return List.of(said.epoch(), said.clock(), said.root());
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        if (waitingFor.isEmpty()) {
            if (!isDone && now.hasReached(againNanos)) {
                askAll(now, out);
            }
        } else if (waitingFor.removeIf(node -> !kit.speaks(node))) {
            judgeWhenComplete(now);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }
}
