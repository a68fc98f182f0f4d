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
    private final AuditPhase.Kit kit;
    private AuditPhase step;
    private boolean isDone;

    /// Creates an audit. It sends no request until [#begin] is called.
    public Audit(AuditPlan plan, AuditSettings settings, Correlations correlations) {
        this.plan = plan;
        SortedSet<NodeId> nodes = new TreeSet<>();
        plan.partitions().forEach(partition -> nodes.addAll(plan.partitionMap().replicasOf(partition)));
        this.kit = new AuditPhase.Kit(
                settings, new AuditRequests(nodes, plan.away(), settings, correlations), new AuditFindings(plan));
        this.step = new ClockComparison(kit);
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        step.begin(now, out);
        goOn(now, out);
    }

    @Override
    public void answered(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        if (!isDone && kit.requests().isAnsweredBy(from, reply)) {
            step.answered(from, reply, now, out);
            goOn(now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        if (!isDone) {
            kit.requests().tick(now, out);
            step.tick(now, out);
            goOn(now, out);
        }
    }

    private void goOn(Now now, Outputs<?> out) {
        while (!isDone && step.isDone()) {
            AuditPhase next = following();
            if (next == null) {
                isDone = true;
            } else {
                step = next;
                step.begin(now, out);
            }
        }
    }

    private @Nullable AuditPhase following() {
        return switch (step) {
            case ClockComparison _ when plan.reads() -> new RowReadCheck(kit);
            case ClockComparison _, RowReadCheck _ -> new DifferingKeySearch(kit);
            case DifferingKeySearch _ -> null;
        };
    }

    @Override
    public void breakOff() {
        if (step instanceof RowReadCheck reading) {
            reading.breakOff();
        } else if (step instanceof ClockComparison && plan.reads()) {
            kit.findings().cases().forEach(AuditFindings.Case::leaveUnread);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public AuditReport report() {
        return kit.findings().report(kit.requests().silent(), isDone);
    }
}
