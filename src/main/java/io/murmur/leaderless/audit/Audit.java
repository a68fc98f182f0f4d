package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One run of `murmur verify` over some partitions. It queries every replica, and reaches a verdict for each
/// partition. The package comment describes the phases.
public final class Audit implements PeerInquiry<AuditReport> {

    private final AuditPlan plan;
    private final AuditPhase.Context context;
    private AuditPhase phase;
    private boolean isDone;

    /// Creates an audit. It sends no request until [#begin] is called.
    public Audit(AuditPlan plan, AuditSettings settings, Correlations correlations) {
        this.plan = plan;
        SortedSet<NodeId> nodes = new TreeSet<>();
        plan.partitions().forEach(partition -> nodes.addAll(plan.replicasOf(partition)));
        this.context = new AuditPhase.Context(
                settings,
                new AuditRequests(nodes, plan.silentNodes(), settings, correlations),
                new AuditFindings(plan));
        this.phase = new ClockComparison(context);
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        phase.begin(now, out);
        advancePhases(now, out);
    }

    @Override
    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        if (!isDone && context.requests().acceptReply(from, reply)) {
            phase.onReply(from, reply, now, out);
            advancePhases(now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        if (!isDone) {
            context.requests().tick(now, out);
            phase.tick(now, out);
            advancePhases(now, out);
        }
    }

    private void advancePhases(Now now, Outputs<?> out) {
        while (!isDone && phase.isDone()) {
            AuditPhase next = nextPhase();
            if (next == null) {
                isDone = true;
            } else {
                phase = next;
                phase.begin(now, out);
            }
        }
    }

    private @Nullable AuditPhase nextPhase() {
        return switch (phase) {
            case ClockComparison _ when plan.readsRows() -> new RowReadCheck(context);
            case ClockComparison _, RowReadCheck _ -> new DifferingKeySearch(context);
            case DifferingKeySearch _ -> null;
        };
    }

    @Override
    public void abort() {
        if (phase instanceof RowReadCheck rowCheck) {
            rowCheck.abort();
        } else if (phase instanceof ClockComparison && plan.readsRows()) {
            // The row check was requested but has not begun, so no partition counts as read.
            context.findings().partitionFindings().forEach(AuditFindings.PartitionFindings::markUnread);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public AuditReport report() {
        return context.findings().report(context.requests().silent(), isDone);
    }
}
