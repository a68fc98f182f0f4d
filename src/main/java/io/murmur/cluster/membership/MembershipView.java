package io.murmur.cluster.membership;

import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of all members as a node knows it at one moment. Immutable. Who is reachable and what the clocks say are
/// hints, on which no safety guarantee depends. `isConfirmed` is none: it keeps the copy of a running node from
/// acknowledging writes.
///
/// @param version rises with each view of a process, from 1
/// @param members all members, this node included, sorted by name
/// @param clock this node's wall clock compared with theirs
/// @param time the time of day according to most members
/// @param isConfirmed whether this node may decide anything by itself, see [StartConfirmation]
public record MembershipView(long version, List<MemberView> members, Clock clock, TimeOfDay time, boolean isConfirmed)
        implements MembershipNotice {

    /// The difference between a node's wall clock and those of the others. While it is off, the node should not
    /// create events.
    ///
    /// @param isOff whether it differs from more than half of all members by more than the guard, in the same
    ///     direction
    /// @param leadMillis how far it is ahead of more than half of all members; negative if it is behind. 0 if too
    ///     few clocks are known: in clusters of one or two nodes nobody can tell which clock is wrong. Updated in
    ///     steps of [#LEAD_STEP_MILLIS]
    public record Clock(boolean isOff, long leadMillis) {}

    /// Smaller changes do not lead to a new view.
    public static final long LEAD_STEP_MILLIS = 50;

    public MembershipView {
        members = List.copyOf(members);
    }

    /// The member with this id; null if there is none.
    public @Nullable MemberView member(NodeId node) {
        for (MemberView member : members) {
            if (member.node().equals(node)) {
                return member;
            }
        }
        return null;
    }

    boolean saysTheSameAs(MembershipView other) {
        return members.equals(other.members)
                && isConfirmed == other.isConfirmed
                && clock.equals(other.clock)
                && time.equals(other.time);
    }
}
