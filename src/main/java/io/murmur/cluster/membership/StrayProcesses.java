package io.murmur.cluster.membership;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds stray processes: those that Pekko Cluster lists although they belong to no member, or have a successor.
/// Pekko Cluster would otherwise wait for them forever.
///
/// A removed process cannot join again, so a mistake must be impossible. After a stray process is noticed, every member
/// must confirm a new heartbeat, and must not know a later epoch. So the stray process is neither the successor of one
/// of these processes, nor a new member.
final class StrayProcesses {

    /// The wait before the members are probed. Pekko Cluster takes less time than this to replace a process that
    /// has restarted at the same address.
    private static final long GRACE_MILLIS = 3_000;

    private final long ownBoot;
    private List<Long> listed = List.of();
    private Set<Long> noticed = new TreeSet<>();
    private long probeNanos;
    private boolean hasProbed;

    StrayProcesses(long ownBoot) {
        this.ownBoot = ownBoot;
    }

    void setListed(List<Long> boots) {
        listed = boots;
    }

    /// Publishes the stray processes once they are certain. Returns whether all members must be probed now.
    boolean check(Collection<PeerState> peers, long epoch, Now now, Outputs<Void> out) {
        Set<Long> strays = new TreeSet<>(listed);
        strays.remove(ownBoot);
        peers.forEach(peer -> strays.remove(peer.boot()));
        if (strays.isEmpty() || !strays.equals(noticed)) {
            restart(strays, now);
        } else if (!hasProbed && now.hasReached(probeNanos)) {
            hasProbed = true;
            return true;
        } else if (hasProbed
                && peers.stream().allMatch(peer -> peer.hasConfirmedSince(probeNanos) && peer.epoch() <= epoch)) {
            out.publish(new TransportNotice.RemoveProcesses(strays));
            restart(strays, now);
        }
        return false;
    }

    private void restart(Set<Long> strays, Now now) {
        noticed = strays;
        probeNanos = now.nanosAfterMillis(GRACE_MILLIS);
        hasProbed = false;
    }
}
