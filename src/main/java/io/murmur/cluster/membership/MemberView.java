package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// The state of one member, as this node knows it.
///
/// @param peer the identity in the member's last accepted heartbeat, to which frames are addressed; null if there was
///     none. It is kept while the member is silent
/// @param reachable whether messages got through in both directions when this node last watched the member. Only a
///     hint
/// @param endpoints the member's addresses for clients; null exactly if `peer` is null
/// @param joined whether the member was in the Pekko cluster at its last heartbeat
/// @param isServing whether the member's replicas served reads and acknowledged writes at its last heartbeat
/// @param stage the place of the process in its life cycle
public record MemberView(
        NodeId node,
        String name,
        @Nullable Introduction peer,
        boolean reachable,
        @Nullable ClientEndpoints endpoints,
        boolean joined,
        boolean isServing,
        MemberStage stage) {

    /// Returns whether the member can probably take part in a read or a write at the moment.
    public boolean isAvailable() {
        return reachable && isServing;
    }

    /// Returns whether leaders may move back to the member.
    public boolean mayReceiveLeaders() {
        return stage == MemberStage.UP || stage == MemberStage.OUTSIDE;
    }
}
