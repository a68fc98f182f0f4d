package io.murmur.cluster.membership;

import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Computes the median of the members' wall clocks, so that a single wrong clock cannot make values expire early.
/// With an even number of members, both middle clocks count (see [TimeOfDay]). A silent member counts with its last
/// known clock.
///
/// Network delays make this node's clock seem to be ahead, so values expire slightly late by the median. When a
/// lifetime is converted to an expiry time, such an apparent lead is corrected only if it exceeds
/// [MembershipLimits#guardMillis].
final class MedianClock {

    private final MembershipLimits limits;
    private TimeOfDay time = new TimeOfDay(0, 0, 0);
    /// The wall clock minus the monotonic clock at the last tick. It jumps after a suspension.
    private long baseMillis;
    private long nextComparisonNanos;

    MedianClock(MembershipLimits limits) {
        this.limits = limits;
    }

    /// Starts with this node's own clock, which is used until other clocks are known.
    void start(Now now) {
        time = TimeOfDay.ofLocalClock(now);
        baseMillis = time.baseMillis();
        nextComparisonNanos = now.nanos();
    }

    TimeOfDay time() {
        return time;
    }

    /// Updates the time on a tick.
    ///
    /// @param peers all other members
    void tick(Collection<PeerState> peers, Now now) {
        detectSuspension(now);
        if (now.hasReached(nextComparisonNanos)) {
            compareClocks(peers, now);
        }
    }

    /// Updates the time for a member that is about to count as reachable, because expiry depends on its clock.
    void include(PeerState peer, Collection<PeerState> peers, Now now) {
        boolean agrees =
                zeroIfSmall(peer.clock().leadMillisMax(now)) == 0 && !time.differsFrom(TimeOfDay.ofLocalClock(now));
        if (!agrees) {
            compareClocks(peers, now);
        }
    }

    private void compareClocks(Collection<PeerState> peers, Now now) {
        // A lead is how far this node's clock is ahead of a member's clock. The 0 stands for this node itself.
        List<Long> leads = new ArrayList<>(List.of(0L));
        List<Long> provenLeads = new ArrayList<>(leads);
        for (PeerState peer : peers) {
            if (peer.clock().hasEverSampled()) {
                leads.add(peer.clock().leadMillisMax(now));
                provenLeads.add(peer.clock().provenLeadMillis(now));
            }
        }
        Collections.sort(leads);
        Collections.sort(provenLeads);
        // The smaller of the two middle leads belongs to the later of the two middle clocks.
        long latestLead = provenLeads.get((leads.size() - 1) / 2);
        boolean isNetworkDelay = latestLead > 0 && latestLead <= limits.guardMillis();
        TimeOfDay newTime = new TimeOfDay(
                TimeOfDay.baseMillis(now),
                zeroIfSmall(leads.get(leads.size() / 2)),
                isNetworkDelay ? 0 : zeroIfSmall(latestLead));
        if (newTime.differsFrom(time)) {
            time = newTime;
        }
    }

    /// Postpones the next comparison if the machine was suspended. Its monotonic clock is then behind, so all other
    /// clocks seem to be behind until their nodes send a heartbeat.
    private void detectSuspension(Now now) {
        long currentBaseMillis = TimeOfDay.baseMillis(now);
        if (currentBaseMillis - baseMillis > limits.guardMillis()) {
            nextComparisonNanos = now.nanosAfterMillis(limits.stallMillis());
        }
        baseMillis = currentBaseMillis;
    }

    private static long zeroIfSmall(long leadMillis) {
        return Math.abs(leadMillis) < MembershipView.LEAD_STEP_MILLIS ? 0 : leadMillis;
    }
}
