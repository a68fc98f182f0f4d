package io.murmur.lab;

import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.QuorumCost;
import io.murmur.lab.probe.Protocol;
import io.murmur.machine.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Predicts the latency of a command from the round-trip times alone. It assumes that the client is at the same
/// location as its node, and that every location has a replica. Locations are identified by their index.
public final class Prediction {

    private static final double MICROS_PER_MILLI = 1_000;

    // The cluster moves leaders only for a gain of more than both of these amounts.
    private static final double EQUAL_FACTOR = 1.15;
    private static final double EQUAL_MILLIS = 2;

    private final List<NodeId> nodes;
    private final LinkTimes times;

    public Prediction(Network network) {
        this.nodes =
                IntStream.rangeClosed(1, network.size()).mapToObj(NodeId::new).toList();
        LinkTimes.Builder builder = LinkTimes.builder();
        for (int from = 0; from < network.size(); from++) {
            for (int to = 0; to < from; to++) {
                builder.put(nodes.get(from), nodes.get(to), Math.round(network.roundTrip(from, to) * MICROS_PER_MILLI));
            }
        }
        this.times = builder.build();
    }

    /// Returns the time that a client needs to hear from a majority. No protocol with the guarantees of `protocol` can
    /// be faster, unless it relies on clocks. `passive` needs no majority.
    public double lowerBoundMillis(Protocol protocol, int client) {
        return protocol == Protocol.PASSIVE
                ? 0
                : QuorumCost.lowerBoundMicros(times, nodes.get(client), nodes) / MICROS_PER_MILLI;
    }

    /// Returns the predicted latency of a command in milliseconds. A Paxos write is assumed to need one round,
    /// because the same proposer has written the key before.
    ///
    /// @param leaders the leaders of the command's keys, in the order of their Raft groups
    double predictMillis(Protocol protocol, boolean isWrite, int client, List<Integer> leaders) {
        double slowestMillis = leaders.stream()
                .mapToDouble(leader -> millisViaLeader(client, leader))
                .max()
                .orElse(0);
        return switch (protocol) {
            case PASSIVE -> 0;
            case ACTIVE -> QuorumCost.majorityMicros(times, nodes.get(client), nodes) / MICROS_PER_MILLI;
            case RAFT, PAXOS -> slowestMillis;
            // A read fetches the versions of its keys, and then their values.
            case TWO_PHASE -> isWrite ? slowestMillis : 2 * slowestMillis;
            // The first group stores the decision.
            case THREE_PHASE -> slowestMillis + (isWrite ? millisViaLeader(client, leaders.getFirst()) : slowestMillis);
        };
    }

    /// Returns the mean latency over all client locations if this node is the leader.
    double meanMillisViaLeader(int leader) {
        return IntStream.range(0, nodes.size())
                .mapToDouble(client -> millisViaLeader(client, leader))
                .average()
                .orElse(0);
    }

    /// Returns all locations, the best one for leaders first.
    List<Integer> leaderRanking() {
        return IntStream.range(0, nodes.size())
                .boxed()
                .sorted(Comparator.comparingDouble(this::meanMillisViaLeader))
                .toList();
    }

    /// Returns the best location for leaders, followed by those that are about as good.
    public List<Integer> bestLeaders() {
        List<Integer> ranking = leaderRanking();
        double bestMillis = meanMillisViaLeader(ranking.getFirst());
        double limitMillis = Math.max(EQUAL_FACTOR * bestMillis, bestMillis + EQUAL_MILLIS);
        return ranking.stream()
                .filter(leader -> meanMillisViaLeader(leader) <= limitMillis)
                .toList();
    }

    private double millisViaLeader(int client, int leader) {
        return QuorumCost.waitMicros(times, nodes.get(client), nodes.get(leader), nodes) / MICROS_PER_MILLI;
    }
}
