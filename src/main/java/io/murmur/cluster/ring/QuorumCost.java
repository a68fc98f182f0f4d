package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongBiFunction;

/// Computes how long a linearizable read or write waits for the network. Processing and disks are not included. The
/// client is assumed to be next to the node to which it is connected, and all voters to be reachable.
public final class QuorumCost {

    private QuorumCost() {}

    /// Returns the time that a client at the node `client` needs to hear from a majority of `voters`. No protocol
    /// that works without clocks can be faster. A route through other voters counts if it is shorter than the link.
    public static long lowerBoundMicros(LinkTimes times, NodeId client, List<NodeId> voters) {
        long[] shortest = new long[voters.size()];
        Arrays.setAll(shortest, index -> times.roundTripMicros(client, voters.get(index)));
        // Each pass finds the routes that have one more hop (Bellman-Ford).
        for (int pass = 1; pass < voters.size(); pass++) {
            Arrays.setAll(shortest, index -> withOneMoreHop(times, voters, shortest, index));
        }
        return quorumMicros((_, voter) -> shortest[voters.indexOf(voter)], client, voters);
    }

    private static long withOneMoreHop(LinkTimes times, List<NodeId> voters, long[] shortest, int target) {
        long micros = shortest[target];
        for (int via = 0; via < voters.size(); via++) {
            if (times.isKnown(voters.get(via), voters.get(target))) {
                micros = Math.min(micros, shortest[via] + times.roundTripMicros(voters.get(via), voters.get(target)));
            }
        }
        return micros;
    }

    /// Returns the time that the node `from` needs to hear from a majority of `voters` over its own links.
    public static long majorityMicros(LinkTimes times, NodeId from, List<NodeId> voters) {
        return quorumMicros(times::roundTripMicros, from, voters);
    }

    private static long quorumMicros(ToLongBiFunction<NodeId, NodeId> roundTrips, NodeId from, List<NodeId> voters) {
        long[] micros = new long[voters.size()];
        Arrays.setAll(micros, index -> roundTrips.applyAsLong(from, voters.get(index)));
        Arrays.sort(micros);
        return micros[Quorums.majorityOf(voters.size()) - 1];
    }

    /// Returns the time that a client at the node `client` waits if `leader` is the leader or proposer of `voters`.
    ///
    /// If the client's node and the leader are a majority, one round trip between them is enough. Otherwise the
    /// leader also has to hear from a majority.
    public static long waitMicros(LinkTimes times, NodeId client, NodeId leader, List<NodeId> voters) {
        return waitMicros(times::roundTripMicros, client, leader, voters);
    }

    static long waitMicros(
            ToLongBiFunction<NodeId, NodeId> roundTrips, NodeId client, NodeId leader, List<NodeId> voters) {
        boolean hasShortcut =
                !client.equals(leader) && Quorums.majorityOf(voters.size()) <= 2 && voters.contains(client);
        return roundTrips.applyAsLong(client, leader) + (hasShortcut ? 0 : quorumMicros(roundTrips, leader, voters));
    }
}
