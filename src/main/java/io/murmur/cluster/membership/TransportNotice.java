package io.murmur.cluster.membership;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Tells this node what to do in the Pekko cluster, whose membership is only a hint for Murmur.
///
/// A node that lists itself as a seed node can found a second Pekko cluster. Therefore only one node may ever do so,
/// and only while no member is in a Pekko cluster.
public sealed interface TransportNotice extends MembershipNotice {

    /// Join the Pekko cluster through any of these members, without listing this node as a seed. Repeated until
    /// this process has joined.
    ///
    /// @param names the reachable members that are in the Pekko cluster; not empty
    record JoinTransport(List<String> names) implements TransportNotice {
        public JoinTransport {
            names = List.copyOf(names);
        }
    }

    /// This node, and no other, may found the Pekko cluster. Published each time this becomes true.
    record MayFormTransport() implements TransportNotice {}

    /// Remove these processes from the Pekko cluster, because none of them is the current process of a member.
    record RemoveProcesses(Set<Long> boots) implements TransportNotice {
        public RemoveProcesses {
            boots = Collections.unmodifiableSet(new TreeSet<>(boots));
        }
    }
}
