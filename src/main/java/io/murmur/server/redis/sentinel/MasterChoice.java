package io.murmur.server.redis.sentinel;

import io.murmur.server.redis.cluster.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Makes the decisions of [Sentinel]: which node to name as the master, when to announce a change, and when to
/// disconnect this node's clients. The caller passes in the time. Not thread-safe.
///
/// A master that stops being eligible is replaced at once. An eligible master is replaced only by a node that has
/// been the preferred node for a while. This keeps a leader that fails repeatedly from making clients reconnect again
/// and again. A node that is still starting follows the preferred node at once. It meets the other nodes one by one,
/// and its first choice would otherwise contradict theirs for a while.
final class MasterChoice {

    /// How long a node must have been the preferred node before it replaces an eligible master.
    static final long SETTLE_MILLIS = 10_000;

    /// The delay of an announcement, which equals three heartbeats. A node that is being cut off loses the other
    /// nodes one by one, and may briefly choose itself. Subscribers must not be notified of that choice.
    static final long ANNOUNCE_DELAY_MILLIS = 750;

    /// How long a node that is cut off waits before it disconnects its clients. By then the other nodes have stopped
    /// naming it as the master, so the clients do not come straight back.
    static final long DISCONNECT_AFTER_MILLIS = 1_000;

    static final long DISCONNECT_EVERY_MILLIS = 5_000;

    /// A change of the master: clients of `from` should move to `to`.
    record Switch(Topology.Member from, Topology.Member to) {}

    private final long settleMillis;

    /// The members that clients may be sent to, starting with the preferred one.
    private List<Topology.Member> eligible = List.of();
    private Topology.@Nullable Member master;
    private long preferredSinceMillis;

    /// The node that clients must leave; null if there is no change to announce.
    private Topology.@Nullable Member formerMaster;

    private long announceAtMillis;
    private boolean isCutOff;
    private long disconnectAtMillis;

    /// @param settleMillis [#SETTLE_MILLIS], or 0 if the choice must not depend on this node's history
    MasterChoice(long settleMillis) {
        this.settleMillis = settleMillis;
    }

    /// Updates the choice with the current state of the cluster.
    ///
    /// @param members all members, starting with the preferred one
    /// @param nowMillis the current monotonic time
    void update(List<Topology.Member> members, boolean isCutOffNow, long nowMillis) {
        List<Topology.Member> previouslyEligible = eligible;
        eligible = members.stream().filter(Topology.Member::isEligible).toList();
        if (!eligible.isEmpty()
                && (previouslyEligible.isEmpty()
                        || !previouslyEligible.getFirst().hasSameAddressAs(eligible.getFirst()))) {
            preferredSinceMillis = nowMillis;
        }
        // Announce every node that stops being eligible. Another sentinel may have named it as the master, and some
        // clients ask again only after an announcement.
        for (Topology.Member member : previouslyEligible) {
            if (eligible.stream().noneMatch(member::hasSameAddressAs)) {
                scheduleAnnouncement(member, nowMillis);
            }
        }
        boolean isOutOfService =
                members.stream().anyMatch(member -> member.node().self() && !member.isEligible());
        chooseMaster(isOutOfService ? 0 : settleMillis, nowMillis);
        if (isCutOffNow && !isCutOff) {
            disconnectAtMillis = nowMillis + DISCONNECT_AFTER_MILLIS;
        }
        isCutOff = isCutOffNow;
    }

    private void chooseMaster(long keepMillis, long nowMillis) {
        Topology.Member previousMaster = master;
        // Keep an eligible master until another node has been preferred for long enough.
        if (previousMaster != null
                && eligible.stream().anyMatch(previousMaster::hasSameAddressAs)
                && nowMillis - preferredSinceMillis < keepMillis) {
            return;
        }
        Topology.Member newMaster = eligible.isEmpty() ? null : eligible.getFirst();
        master = newMaster;
        if (previousMaster == null) {
            // The former master was recorded when it was lost. Its announcement is delayed again from now.
            announceAtMillis = nowMillis + ANNOUNCE_DELAY_MILLIS;
        } else if (newMaster == null || !newMaster.hasSameAddressAs(previousMaster)) {
            scheduleAnnouncement(previousMaster, nowMillis);
        }
    }

    private void scheduleAnnouncement(Topology.Member member, long nowMillis) {
        formerMaster = member;
        announceAtMillis = nowMillis + ANNOUNCE_DELAY_MILLIS;
    }

    /// Returns the master, or null if no node is eligible.
    Topology.@Nullable Member master() {
        return master;
    }

    /// Returns the change that must be announced now, or null if there is none. Each change is returned only once.
    @Nullable
    Switch pollSwitch(long nowMillis) {
        Topology.Member from = formerMaster;
        if (from == null || master == null || nowMillis < announceAtMillis) {
            return null;
        }
        formerMaster = null;
        return new Switch(from, master);
    }

    /// Returns whether this node should disconnect its clients now. While the node is cut off, this becomes true at
    /// regular intervals, to catch clients that have connected since.
    boolean pollDisconnect(long nowMillis) {
        if (!isCutOff || nowMillis < disconnectAtMillis) {
            return false;
        }
        disconnectAtMillis = nowMillis + DISCONNECT_EVERY_MILLIS;
        return true;
    }
}
