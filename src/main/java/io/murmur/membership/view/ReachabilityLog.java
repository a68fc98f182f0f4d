package io.murmur.membership.view;

import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when members become reachable or unreachable, and when this node's clock starts or stops to differ from the
/// others. Thread-safe.
public final class ReachabilityLog {

    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityLog.class);
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Whether a member is reachable, and the time at which its reachability last changed.
    private record Reachability(boolean reachable, long sinceNanos) {}

    private final NodeId self;
    private final Map<NodeId, Reachability> contacts = new TreeMap<>();
    private boolean wasSkewed;

    ReachabilityLog(NodeId self) {
        this.self = self;
    }

    synchronized void update(MembershipView view) {
        contacts.keySet().removeIf(node -> view.member(node) == null);
        for (MemberView member : view.members()) {
            boolean reachable = member.node().equals(self) || member.reachable();
            Reachability previous = contacts.get(member.node());
            if (previous == null || previous.reachable() != reachable) {
                contacts.put(member.node(), new Reachability(reachable, System.nanoTime()));
                logReachability(member, reachable, previous != null);
            }
        }

        if (wasSkewed != view.clock().isSkewed()) {
            wasSkewed = !wasSkewed;
            logClockState(view.clock());
        }
    }

    private void logReachability(MemberView member, boolean reachable, boolean wasKnown) {
        if (reachable && !member.node().equals(self)) {
            LOG.info("{} is reachable", member.name());
        } else if (!reachable && member.stage() == MemberStage.LEAVING) {
            LOG.info("{} has stopped as planned", member.name());
        } else if (!reachable && wasKnown) {
            LOG.warn(
                    "{} is unreachable: its heartbeats do not arrive, or it does not receive this node's",
                    member.name());
        }
    }

    private static void logClockState(MembershipView.Clock clock) {
        if (clock.isSkewed()) {
            LOG.warn(
                    "This node's clock is {} ms {} the clocks of most other nodes. Until the clocks agree, this node"
                            + " creates no leaderless writes, and other nodes execute the writes of its clients",
                    Math.abs(clock.leadMillis()),
                    clock.leadMillis() > 0 ? "ahead of" : "behind");
        } else {
            LOG.info("This node's clock agrees with the clocks of the other nodes again");
        }
    }

    public synchronized long millisSinceChange(NodeId node) {
        Reachability reachability = contacts.get(node);
        return reachability == null ? 0 : (System.nanoTime() - reachability.sinceNanos()) / NANOS_PER_MILLI;
    }
}
