package io.murmur.cluster.membership;

import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Computes the median of the members' wall clocks, so that a single wrong clock cannot make values expire early. With
/// an even number of members both middle clocks count ([TimeOfDay]). Silent members count with their last known clock.
///
/// Network delays make the own clock seem to be ahead. So by the median, values expire slightly late. It is used for
/// counting lifetimes only if the difference exceeds the guard.
final class MedianClock {

    private final MembershipLimits limits;
    private TimeOfDay time = new TimeOfDay(0, 0, 0);
    private long baseMillis;
    private long countsFrom;

    MedianClock(MembershipLimits limits) {
        this.limits = limits;
    }

    /// Uses the own clock until others are known.
    void begin(Now now) {
        time = TimeOfDay.own(now);
        baseMillis = time.baseMillis();
        countsFrom = now.nanos();
    }

    TimeOfDay time() {
        return time;
    }

    /// Time has passed.
    ///
    /// @param peers all other members
    void judge(Collection<PeerState> peers, Now now) {
        noticeSuspension(now);
        if (now.hasReached(countsFrom)) {
            compare(peers, now);
        }
    }

    void compare(Collection<PeerState> peers, Now now) {
        List<Long> leads = new ArrayList<>(List.of(0L));
        for (PeerState peer : peers) {
            if (peer.clock().wasEverHeard()) {
                leads.add(peer.clock().lastLeadMillis(now));
            }
        }
        Collections.sort(leads);
        long latestLead = leads.get((leads.size() - 1) / 2);
        boolean isDelay = latestLead > 0 && latestLead <= limits.guardMillis();
        TimeOfDay next = new TimeOfDay(
                TimeOfDay.baseMillis(now),
                worthMentioning(leads.get(leads.size() / 2)),
                isDelay ? 0 : worthMentioning(latestLead));
        if (next.differsFrom(time)) {
            time = next;
        }
    }

    /// After a suspension of the machine its monotonic clock is behind. All other clocks then seem to be behind until
    /// their nodes send a message.
    private void noticeSuspension(Now now) {
        long base = TimeOfDay.baseMillis(now);
        if (base - baseMillis > limits.guardMillis()) {
            countsFrom = now.nanosAfterMillis(limits.stallMillis());
        }
        baseMillis = base;
    }

    private static long worthMentioning(long leadMillis) {
        return Math.abs(leadMillis) < MembershipView.LEAD_STEP_MILLIS ? 0 : leadMillis;
    }
}
