package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.AskLogEnd;
import io.murmur.consensus.group.message.GroupMessage.LogEnd;
import io.murmur.consensus.group.message.GroupMessage.Scope;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares the replicas of one Raft group that have survived a loss, for `murmur recover`. They may have no leader,
/// and may have stopped at different log entries.
///
/// 1. It asks the replicas where their logs end. A replica that has applied no entry has no rows, and is left out.
/// 2. A [ReplicaComparison] compares the rows of the others.
/// 3. If rows differ, it asks for the ends of the logs again. In a group that still serves, a replica that was behind
///    only for a moment has caught up by then.
public final class SurvivorComparison implements Inquiry<ComparedSurvivors> {

    private final GroupId group;
    private final List<NodeId> survivors;
    private final List<NodeId> asked;
    private final Correlations correlations;
    private final SortedMap<NodeId, LogEnd> earlierEnds = new TreeMap<>();
    private final SortedMap<NodeId, LogEnd> laterEnds = new TreeMap<>();
    private @Nullable AuditRequest request;
    private @Nullable ReplicaComparison rows;
    private boolean isDone;

    /// Creates a comparison that has not begun yet.
    ///
    /// @param survivors the surviving nodes that have a replica of the group
    /// @param skipped the nodes that are not asked, and count as silent
    public SurvivorComparison(GroupId group, List<NodeId> survivors, Set<NodeId> skipped, Correlations correlations) {
        this.group = group;
        this.survivors = survivors.size() < 2 ? List.of() : List.copyOf(survivors);
        this.asked =
                this.survivors.stream().filter(node -> !skipped.contains(node)).toList();
        this.correlations = correlations;
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        if (asked.isEmpty()) {
            isDone = true;
        } else {
            askForLogEnds(now, out);
        }
    }

    private void askForLogEnds(Now now, Outputs<?> out) {
        long requestId = correlations.next();
        AuditRequest next = new AuditRequest(requestId, new AskLogEnd(requestId, 0), 0, false, asked, new TreeSet<>());
        request = next;
        next.send(now, out);
    }

    @Override
    public void onReply(NodeId from, ToAuditor answer, Now now, Outputs<?> out) {
        if (request != null) {
            request.onReply(from, answer, out);
        } else if (rows != null) {
            rows.onReply(from, answer, now, out);
        }
        advance(now, out);
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        if (request != null) {
            request.tick(now, out);
        } else if (rows != null) {
            rows.tick(now, out);
        }
        advance(now, out);
    }

    private void advance(Now now, Outputs<?> out) {
        if (request != null && request.isOver()) {
            SortedMap<NodeId, LogEnd> ends = rows == null ? earlierEnds : laterEnds;
            request.answers().forEach((node, answer) -> ends.put(node, (LogEnd) answer));
            request = null;
            isDone = rows != null;
            if (rows == null) {
                compareRows(now, out);
            }
        }
        if (!isDone && request == null && rows != null && rows.isDone()) {
            isDone = rows.report().differing().isEmpty();
            if (!isDone) {
                askForLogEnds(now, out);
            }
        }
    }

    private void compareRows(Now now, Outputs<?> out) {
        Set<NodeId> silent = new TreeSet<>(survivors);
        silent.removeAll(earlierEnds.keySet());
        List<NodeId> withRows = survivors.stream()
                .filter(node -> !isBlank(earlierEnds.get(node)))
                .toList();
        // A single replica has no other to differ from, so the report then names only the silent ones.
        isDone = withRows.size() - silent.size() < 2;
        rows = new ReplicaComparison(
                group, true, isDone ? silent : withRows, true, Scope.SURVIVORS, silent, correlations);
        if (!isDone) {
            rows.begin(now, out);
        }
    }

    private static boolean isBlank(@Nullable LogEnd end) {
        return end != null && end.status().applied() == 0;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public ComparedSurvivors report() {
        SortedMap<NodeId, Replica> unasked = new TreeMap<>();
        survivors.forEach(node -> unasked.put(node, new Replica(State.SILENT, 0)));
        ComparedReplicas found =
                rows == null ? new ComparedReplicas(group, unasked, 0, List.of(), false) : rows.report();
        // Differences are reported only together with the ends of the logs.
        var complete = new ComparedReplicas(
                group, found.replicas(), found.rows(), isDone ? found.differing() : List.of(), isDone);
        return new ComparedSurvivors(complete, earlierEnds, laterEnds);
    }
}
