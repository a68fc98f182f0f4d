package io.murmur.cluster.selfrepair;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.jspecify.annotations.Nullable;

/// The timers that one node keeps for one other member: how long the member has been silent, and how long an empty
/// node has asked for its place. They are not stored, so a restart begins them again. Not thread-safe.
final class Absence {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// For this long after its last message, a node counts as running.
    private static final long RECENT_MILLIS = 3_000;

    /// Delayed heartbeats of a process may arrive after its successor has started. Only a longer overlap than this
    /// shows that two processes run.
    private static final long OVERLAP_MILLIS = 10_000;

    /// An empty node that asks to join under the member's name.
    private static final class Applicant {
        private final NodeId node;
        private Now first;
        private Now last;
        /// Whether the member was heard while this node ran, so that this node is not the member's successor.
        private boolean isSecondProcess;

        private Applicant(NodeId node, Now now) {
            this.node = node;
            this.first = now;
            this.last = now;
        }
    }

    private final Safeguards safeguards;
    private long heartbeats;
    private @Nullable Now lastHeard;
    private @Nullable Now unreachableSince;
    private long silentMillis;
    private @Nullable Applicant applicant;

    Absence(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    /// Counts time during which this node would have heard the member.
    void addSilence(long millis, Now now) {
        // The member may have been heard in the middle of that time.
        silentMillis += lastHeard == null ? millis : Math.min(millis, millisBetween(lastHeard, now));
    }

    void restartSilence() {
        silentMillis = 0;
    }

    /// Records the current contact with the member.
    ///
    /// @param heartbeatCount the number of heartbeats that have arrived from it, even if it does not hear this node
    void observe(boolean isReachable, long heartbeatCount, Now now) {
        if (isReachable) {
            unreachableSince = null;
        } else if (unreachableSince == null) {
            unreachableSince = now;
        }
        boolean hasSent = heartbeatCount != heartbeats;
        heartbeats = heartbeatCount;
        if (hasSent || isReachable) {
            lastHeard = now;
            silentMillis = 0;
        }
        if (hasSent
                && applicant != null
                && isRecent(applicant.last, now)
                && millisBetween(applicant.first, now) >= OVERLAP_MILLIS) {
            applicant.isSecondProcess = safeguards.has(Safeguard.REPAIR_IGNORES_SECOND_PROCESS);
        }
    }

    void onJoinRequest(NodeId node, Now now) {
        if (applicant == null || !applicant.node.equals(node)) {
            applicant = new Applicant(node, now);
        } else if (!isRecent(applicant.last, now)) {
            applicant.first = now;
        }
        applicant.last = now;
    }

    boolean isHeard(Now now) {
        return lastHeard != null && isRecent(lastHeard, now);
    }

    long silentMillis() {
        return silentMillis;
    }

    /// Returns for how long the member has been unreachable, whatever the reason. No repair is based on this time.
    long unreachableMillis(Now now) {
        return unreachableSince == null ? 0 : millisBetween(unreachableSince, now);
    }

    /// Returns the empty node that could replace the member, or null if there is none.
    AbsenceReport.@Nullable EmptyNode emptyNode(Now now) {
        return applicant == null || applicant.isSecondProcess || !isRecent(applicant.last, now)
                ? null
                : new AbsenceReport.EmptyNode(applicant.node, millisBetween(applicant.first, applicant.last));
    }

    private static boolean isRecent(Now then, Now now) {
        return millisBetween(then, now) < RECENT_MILLIS;
    }

    static long millisBetween(Now earlier, Now later) {
        return (later.nanos() - earlier.nanos()) / NANOS_PER_MILLI;
    }
}
