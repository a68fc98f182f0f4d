package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// A member as this node knows it.
///
/// @param peer identity in its last accepted heartbeat, to which frames are addressed; null if there was none. Kept
///     while the member is silent
/// @param reachable whether it was heard of recently and, according to its last heartbeat, hears this node. A hint
/// @param endpoints its addresses for clients; null exactly if `peer` is
/// @param joined whether it was in the Pekko cluster at its last heartbeat
/// @param answers whether its replicas answered and acknowledged at its last heartbeat
public record MemberView(
        NodeId node,
        String name,
        @Nullable Introduction peer,
        boolean reachable,
        @Nullable ClientEndpoints endpoints,
        boolean joined,
        boolean answers) {

    /// Whether it can probably take part in a read or a write at the moment.
    public boolean counts() {
        return reachable && answers;
    }
}
