package io.murmur.membership.rejoin;

import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Provides the state of self-repair as this node sees it, and logs its changes. A member reports the view of its
/// cluster. A node outside the cluster reports only its own wait. Thread-safe.
public final class SelfRepairReport {

    private static final Logger LOG = LoggerFactory.getLogger(SelfRepairReport.class);

    private volatile Supplier<SelfRepairStatus> source;
    private @Nullable SelfRepairStatus logged;

    public SelfRepairReport(boolean isEnabled) {
        SelfRepairStatus initial = isEnabled
                ? SelfRepairStatus.of(
                        SelfRepairStatus.State.IDLE, "", "this node is not a running member", RepairRecord.NONE)
                : SelfRepairStatus.off(RepairRecord.NONE);
        this.source = () -> initial;
    }

    /// Reports that this node, which is called `name`, waits to be admitted.
    void setOwnWait(SelfRepairStatus.State state, String name, String reason) {
        SelfRepairStatus status =
                SelfRepairStatus.of(state, name, name + " is not admitted yet: " + reason, RepairRecord.NONE);
        source = () -> status;
    }

    /// Switches to the view of a member.
    public void setSource(Supplier<SelfRepairStatus> memberView) {
        source = memberView;
    }

    public SelfRepairStatus current() {
        return source.get();
    }

    /// Logs what has changed since the last call. A member calls this periodically. A repair gets a line of its own,
    /// because it may begin and end between two calls.
    public synchronized void logChanges() {
        SelfRepairStatus status = current();
        SelfRepairStatus previous = logged;
        logged = status;
        RepairRecord.Repair last = status.last();
        RepairRecord.Repair refill = status.recentRefill(System.currentTimeMillis());
        // The first call warns too, because the refilled node becomes a member only with its repair.
        if (refill != null && (previous == null || status.repairs() > previous.repairs())) {
            LOG.warn("Self-repair has {}. Check that the volume of {} is mounted", refill.describe(), refill.name());
        } else if (previous != null && last != null && status.repairs() > previous.repairs()) {
            LOG.info("Self-repair has {}", last.describe());
        }
        if (previous != null
                && previous.state() == status.state()
                && previous.message().equals(status.message())) {
            return;
        }
        if (status.state() == SelfRepairStatus.State.NEEDS_OPERATOR) {
            LOG.warn("Self-repair needs an operator: {}", status.message());
        } else {
            LOG.info("Self-repair ({}): {}", status.state().word(), status.message());
        }
    }
}
