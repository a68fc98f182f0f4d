package io.murmur.cluster.membership;

import java.util.List;

/// Tells this node how to enter the Pekko cluster, whose membership is only a hint for Murmur.
///
/// A node that lists itself as a seed node can found a second Pekko cluster. Therefore only one node may ever do so,
/// and only while no member is in a Pekko cluster.
public sealed interface TransportNotice extends MembershipNotice {

    /// Join the Pekko cluster through any of these members, without listing this node as a seed. Published once, at
    /// the start.
    ///
    /// @param names the names of all other members, sorted; not empty
    record JoinTransport(List<String> names) implements TransportNotice {
        public JoinTransport {
            names = List.copyOf(names);
        }
    }

    /// This node, and no other, may found the Pekko cluster. Published each time this becomes true.
    record MayFormTransport() implements TransportNotice {}
}
