package io.murmur.cluster.membership;

import io.murmur.machine.Now;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Detects whether this node's wall clock is wrong, by comparing it with the clocks of the other members.
///
/// The clock is *skewed* if it is far ahead of a majority of all members, or far behind a majority. "Far" means more
/// than `guardMillis`. This node itself, and any silent member, counts as neither ahead nor
/// behind.
final class ClockGuard {

    private final long guardMillis;
    /// How far this node's clock is ahead of a majority of the members; negative if it is behind.
    private long leadMillis;

    ClockGuard(long guardMillis) {
        this.guardMillis = guardMillis;
    }

    MembershipView.Clock verdict() {
        return new MembershipView.Clock(isSkewed(leadMillis), leadMillis);
    }

    private boolean isSkewed(long lead) {
        return Math.abs(lead) > guardMillis;
    }

    /// Compares the clocks again, and updates the verdict.
    ///
    /// @param peers all other members
    void update(Collection<PeerState> peers, Now now) {
        int majority = Quorums.majorityOf(peers.size() + 1);
        List<Long> leads = new ArrayList<>();
        for (PeerState peer : peers) {
            if (peer.clock().isKnown(peer.isHeard(now), now)) {
                leads.add(peer.clock().provenLeadMillis(now));
            }
        }
        Collections.sort(leads);
        // `lead` is the amount by which this clock is ahead of a majority, and `trail` the negative amount by which
        // it is behind one. At most one of them is not zero.
        long lead = leads.size() < majority ? 0 : Math.max(0, leads.get(leads.size() - majority));
        long trail = leads.size() < majority ? 0 : Math.min(0, leads.get(majority - 1));
        long newLeadMillis = lead + trail;
        // Ignore small changes, because each change publishes a new membership view.
        if (isSkewed(newLeadMillis) != isSkewed(leadMillis)
                || Math.abs(newLeadMillis - leadMillis) >= MembershipView.LEAD_STEP_MILLIS) {
            leadMillis = newLeadMillis;
        }
    }
}
