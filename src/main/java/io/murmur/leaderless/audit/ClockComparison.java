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
    private final SortedMap<Integer, SortedMap<NodeId, Statement>> roundStatements = new TreeMap<>();
    private long deadlineNanos;
    private long nextRoundNanos;
    private boolean hasDeadline;
    private boolean isDone;

    ClockComparison(Context context) {
        this.context = context;
        context.findings().partitionFindings().forEach(findings -> remaining.add(findings.partition()));
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        startRound(now, out);
    }

    private void startRound(Now now, Outputs<?> out) {
        roundStatements.clear();
        SortedMap<NodeId, SortedSet<Integer>> partitionsByReplica = new TreeMap<>();
        for (Integer partition : remaining) {
            for (NodeId replica : context.findings().replicasOf(partition)) {
                if (context.isResponsive(replica)) {
                    partitionsByReplica
                            .computeIfAbsent(replica, _ -> new TreeSet<>())
                            .add(partition);
                }
            }
        }
        waitingFor.addAll(partitionsByReplica.keySet());
        for (Map.Entry<NodeId, SortedSet<Integer>> entry : partitionsByReplica.entrySet()) {
            List<Integer> partitions = List.copyOf(entry.getValue());
            context.requests()
                    .send(entry.getKey(), correlation -> new SyncRequest.ShowClocks(correlation, partitions), now, out);
        }
        evaluateIfComplete(now);
    }

    @Override
    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        waitingFor.remove(from);
        if (reply instanceof SyncReply.ClocksShown(_, var clocks)) {
            clocks.forEach(clock -> recordClock(from, clock));
        } else if (reply instanceof SyncReply.Declined(_, var reason)) {
            context.findings().recordRejection(from, reason);
        }
        evaluateIfComplete(now);
    }

    private void recordClock(NodeId from, ReplicaClock clock) {
        if (remaining.contains(clock.partition())) {
            PartitionClock applied = clock.clock();
            var statement = new Statement(from, clock.epoch(), applied.digest(), applied.size(), clock.root());
            roundStatements
                    .computeIfAbsent(clock.partition(), _ -> new TreeMap<>())
                    .put(from, statement);
            context.findings().forPartition(clock.partition()).recordStatement(statement);
        }
    }

    private void evaluateIfComplete(Now now) {
        if (!waitingFor.isEmpty()) {
            return;
        }
        // The timeout starts after the first round, so that waiting for a silent node does not use it up.
        if (!hasDeadline) {
            hasDeadline = true;
            deadlineNanos = now.nanosAfterMillis(context.settings().clockTimeoutMillis());
        }
        remaining.removeIf(this::decideIfEqual);
        isDone = remaining.isEmpty() || now.hasReached(deadlineNanos);
        nextRoundNanos = now.nanosAfterMillis(context.settings().pauseMillis());
    }

    /// Sets the partition's verdict and returns true if all replicas that replied in this round have equal data.
    private boolean decideIfEqual(Integer partition) {
        var statement = roundStatements.getOrDefault(partition, new TreeMap<>()).values();
        long distinctStates =
                statement.stream().map(this::comparableState).distinct().count();
        boolean allReplied =
                statement.size() == context.findings().replicasOf(partition).size()
                        && context.findings().plan().knowsAllRegions();
        if (distinctStates <= 1) {
            context.findings().forPartition(partition).setVerdict(allReplied ? Verdict.AGREED : Verdict.INCOMPLETE);
        }
        return distinctStates <= 1;
    }

    /// Returns the values that must be equal on all replicas. With linked clusters, the epoch is left out, because
    /// each region numbers its own epochs.
    private List<Long> comparableState(Statement statement) {
        return List.of(
                context.findings().plan().linked().isEmpty() ? statement.epoch() : 0,
                statement.clock(),
                statement.root());
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        if (waitingFor.isEmpty()) {
            if (!isDone && now.hasReached(nextRoundNanos)) {
                startRound(now, out);
            }
        } else if (waitingFor.removeIf(node -> !context.isResponsive(node))) {
            evaluateIfComplete(now);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }
}
