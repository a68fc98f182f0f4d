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

    private final Context context;
    private final SortedSet<Integer> remaining = new TreeSet<>();
    private final SortedSet<NodeId> waitingFor = new TreeSet<>();
    private final SortedMap<Integer, SortedMap<NodeId, Statement>> round = new TreeMap<>();
    private long untilNanos;
    private long nextRoundNanos;
    private boolean hasLooked;
    private boolean isDone;

    ClockComparison(Context context) {
        this.context = context;
        context.findings().cases().forEach(each -> remaining.add(each.partition()));
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        askAll(now, out);
    }

    private void askAll(Now now, Outputs<?> out) {
        round.clear();
        SortedMap<NodeId, SortedSet<Integer>> owned = new TreeMap<>();
        for (Integer partition : remaining) {
            for (NodeId replica : context.findings().replicasOf(partition)) {
                if (context.isResponsive(replica)) {
                    owned.computeIfAbsent(replica, _ -> new TreeSet<>()).add(partition);
                }
            }
        }
        waitingFor.addAll(owned.keySet());
        for (Map.Entry<NodeId, SortedSet<Integer>> entry : owned.entrySet()) {
            List<Integer> partitions = List.copyOf(entry.getValue());
            context.requests()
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
            context.findings().decline(from, reason);
        }
        judgeWhenComplete(now);
    }

    private void note(NodeId from, ReplicaClock clock) {
        if (remaining.contains(clock.partition())) {
            PartitionClock applied = clock.clock();
            var statement = new Statement(from, clock.epoch(), applied.digest(), applied.size(), clock.root());
            round.computeIfAbsent(clock.partition(), _ -> new TreeMap<>()).put(from, statement);
            context.findings().of(clock.partition()).state(statement);
        }
    }

    private void judgeWhenComplete(Now now) {
        if (!waitingFor.isEmpty()) {
            return;
        }
        // The timeout starts after the first round, so that waiting for a silent node does not use it up.
        if (!hasLooked) {
            hasLooked = true;
            untilNanos = now.nanosAfterMillis(context.settings().clockTimeoutMillis());
        }
        remaining.removeIf(this::isJudged);
        isDone = remaining.isEmpty() || now.hasReached(untilNanos);
        nextRoundNanos = now.nanosAfterMillis(context.settings().pauseMillis());
    }

    /// Sets the partition's verdict and returns true if all replicas that replied in this round have equal data.
    private boolean isJudged(Integer partition) {
        var statement = round.getOrDefault(partition, new TreeMap<>()).values();
        long states = statement.stream()
                .map(ClockComparison::withoutReplica)
                .distinct()
                .count();
        boolean all =
                statement.size() == context.findings().replicasOf(partition).size();
        if (states <= 1) {
            context.findings().of(partition).setVerdict(all ? Verdict.AGREED : Verdict.INCOMPLETE);
        }
        return states <= 1;
    }

    private static List<Long> withoutReplica(Statement statement) {
        return List.of(statement.epoch(), statement.clock(), statement.root());
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        if (waitingFor.isEmpty()) {
            if (!isDone && now.hasReached(nextRoundNanos)) {
                askAll(now, out);
            }
        } else if (waitingFor.removeIf(node -> !context.isResponsive(node))) {
            judgeWhenComplete(now);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }
}
