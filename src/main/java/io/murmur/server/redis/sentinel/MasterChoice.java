package io.murmur.server.redis.sentinel;

import io.murmur.server.redis.cluster.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which node this one names as master, when it announces that, and when it disconnects its own clients. It has
/// no clock of its own. Not thread-safe.
///
/// A master that is no longer eligible is replaced at once. An eligible one is replaced only by a node that has been
/// the preferred one for a while, so a leader that keeps failing does not make clients reconnect again and again.
final class MasterChoice {

    static final long SETTLE_MILLIS = 10_000;

    /// A node that is being cut off loses the others one by one, and may choose itself in between. That choice must not
    /// reach subscribers, so an announcement waits for three heartbeats.
    static final long ANNOUNCE_MILLIS = 750;

    /// By then the other nodes have stopped naming this one, so its clients do not come straight back.
    static final long DISCONNECT_AFTER_MILLIS = 1_000;

    static final long DISCONNECT_EVERY_MILLIS = 5_000;

    /// Clients of `from` should use `to`.
    record Switch(Topology.Member from, Topology.Member to) {}

    private List<Topology.Member> eligible = List.of();
    private Topology.@Nullable Member master;
    private long preferredSinceMillis;

    /// The node that clients have to leave, until that is announced.
    private Topology.@Nullable Member left;

    private long announceAtMillis;
    private boolean isCutOff;
    private long disconnectAtMillis;

    /// Takes the current state of the cluster.
    ///
    /// @param members the preferred one first
    /// @param nowMillis monotonic
    void look(List<Topology.Member> members, boolean isCutOffNow, long nowMillis) {
        List<Topology.Member> before = eligible;
        eligible = members.stream().filter(Topology.Member::isEligible).toList();
        if (!eligible.isEmpty() && (before.isEmpty() || !before.getFirst().isAt(eligible.getFirst()))) {
            preferredSinceMillis = nowMillis;
        }
        // Another sentinel may have named any of them, and some clients ask again only after an announcement.
        for (Topology.Member member : before) {
            if (eligible.stream().noneMatch(member::isAt)) {
                noteLeft(member, nowMillis);
            }
        }
        choose(nowMillis);
        if (isCutOffNow && !isCutOff) {
            disconnectAtMillis = nowMillis + DISCONNECT_AFTER_MILLIS;
        }
        isCutOff = isCutOffNow;
    }

    private void choose(long nowMillis) {
        Topology.Member last = master;
        if (last != null
                && eligible.stream().anyMatch(last::isAt)
                && nowMillis - preferredSinceMillis < SETTLE_MILLIS) {
            return;
        }
        Topology.Member next = eligible.isEmpty() ? null : eligible.getFirst();
        master = next;
        if (last == null) {
            announceAtMillis = nowMillis + ANNOUNCE_MILLIS;
        } else if (next == null || !next.isAt(last)) {
            noteLeft(last, nowMillis);
        }
    }

    private void noteLeft(Topology.Member member, long nowMillis) {
        left = member;
        announceAtMillis = nowMillis + ANNOUNCE_MILLIS;
    }

    /// Null if no node is eligible.
    Topology.@Nullable Member master() {
        return master;
    }

    /// The change to announce now; null if there is none. Each is returned once.
    @Nullable
    Switch takeSwitch(long nowMillis) {
        Topology.Member from = left;
        if (from == null || master == null || nowMillis < announceAtMillis) {
            return null;
        }
        left = null;
        return new Switch(from, master);
    }

    /// Whether this node should disconnect its clients now. It repeats that for clients that connect later.
    boolean takeDisconnect(long nowMillis) {
        if (!isCutOff || nowMillis < disconnectAtMillis) {
            return false;
        }
        disconnectAtMillis = nowMillis + DISCONNECT_EVERY_MILLIS;
        return true;
    }
}
