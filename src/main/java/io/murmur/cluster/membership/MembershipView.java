package io.murmur.cluster.membership;

import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of all members as one node knows it at one moment. Immutable.
///
/// Reachability and clocks are hints, on which no safety guarantee depends. Safety does depend on `isConfirmed`,
/// which keeps the copy of a running node from acknowledging writes.
///
/// @param version increases with each view of a process, from 1
/// @param members all members including this node, sorted by name
/// @param clock this node's wall clock compared with the other members' clocks
/// @param time the time of day according to most members
/// @param isConfirmed whether this node's start is confirmed, so that its replicas may serve; see [StartConfirmation]
public record MembershipView(long version, List<MemberView> members, Clock clock, TimeOfDay time, boolean isConfirmed)
        implements MembershipNotice {

    /// The difference between this node's wall clock and those of the other members. While its clock is skewed, the
    /// node should not create events (writes to leaderless namespaces).
    ///
    /// @param isSkewed whether the clock differs from more than half of all members by more than
    ///     [MembershipLimits#guardMillis], in the same direction
    /// @param leadMillis how far the clock is ahead of more than half of all members; negative if it is behind. It
    ///     is 0 if too few clocks are known, and always in clusters of one or two nodes, where the wrong clock
    ///     cannot be identified. It is updated in steps of [#LEAD_STEP_MILLIS]
    public record Clock(boolean isSkewed, long leadMillis) {}

    /// The smallest change of a clock difference that leads to a new view.
    public static final long LEAD_STEP_MILLIS = 50;

    public MembershipView {
        members = List.copyOf(members);
    }

    /// Returns the member with this id, or null if there is none.
    public @Nullable MemberView member(NodeId node) {
        for (MemberView member : members) {
            if (member.node().equals(node)) {
                return member;
            }
        }
        return null;
    }
}
