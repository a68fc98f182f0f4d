package io.murmur.cluster.membership;

import io.murmur.machine.Now;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Judges this node's wall clock by those of its peers: it is ahead when it leads more than half of all members by
/// more than the guard, and behind when it trails more than half by more than that. This node counts as a member it
/// neither leads nor trails, and so does whoever was not heard lately.
final class ClockGuard {

    private final long guardMillis;
    private long leadMillis;

    ClockGuard(long guardMillis) {
        this.guardMillis = guardMillis;
    }

    MembershipView.Clock verdict() {
        return new MembershipView.Clock(isOff(leadMillis), leadMillis);
    }

    private boolean isOff(long lead) {
        return Math.abs(lead) > guardMillis;
    }

    /// @param peers all other members
    void judge(Collection<PeerState> peers, Now now) {
        int needed = Quorums.majorityOf(peers.size() + 1);
        List<Long> leads = new ArrayList<>();
        for (PeerState peer : peers) {
            if (peer.clock().isKnown(now)) {
                leads.add(peer.clock().leadMillis(now));
            }
        }
        Collections.sort(leads);
        long lead = leads.size() < needed ? 0 : Math.max(0, leads.get(leads.size() - needed));
        long trail = leads.size() < needed ? 0 : Math.min(0, leads.get(needed - 1));
        long next = lead + trail;
        if (isOff(next) != isOff(leadMillis) || Math.abs(next - leadMillis) >= MembershipView.LEAD_STEP_MILLIS) {
            leadMillis = next;
        }
    }
}
