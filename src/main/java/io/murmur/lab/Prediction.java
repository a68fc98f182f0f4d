package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import io.murmur.node.configuration.ConfigurationFile;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Predicts the latency of a command from the round-trip times alone. It assumes that the client is at the same
/// location as its node.
final class Prediction {

    /// The time after which a read also asks the remaining replicas.
    private static final double HEDGE_MILLIS =
            ConfigurationFile.reference().getDuration("murmur.coordinator.hedge-after", TimeUnit.MILLISECONDS);

    private final Network network;

    Prediction(Network network) {
        this.network = network;
    }

    /// Returns the predicted latency of a command in milliseconds. A Paxos write is assumed to need one round,
    /// because the same proposer has written the key before.
    ///
    /// @param leaders the leaders of the command's keys, in the order of their Raft groups
    /// @param replicas the replicas of the command's first key, in the order of the partition map
    double predictMillis(
            Protocol protocol, boolean isWrite, int client, List<Integer> leaders, List<Integer> replicas) {
        double slowestMillis = leaders.stream()
                .mapToDouble(leader -> millisViaLeader(client, leader))
                .max()
                .orElse(0);
        return switch (protocol) {
            case PASSIVE -> 0;
            case ACTIVE -> isWrite ? network.roundTripToMajority(client) : quorumReadMillis(client, replicas);
            case RAFT, PAXOS -> slowestMillis;
            // A read fetches the versions of its keys, and then their values.
            case TWO_PHASE -> isWrite ? slowestMillis : 2 * slowestMillis;
            // The first group stores the decision.
            case THREE_PHASE -> slowestMillis + (isWrite ? millisViaLeader(client, leaders.getFirst()) : slowestMillis);
        };
    }

    /// Returns the mean latency over all client locations if this node is the leader.
    double meanMillisViaLeader(int leader) {
        return IntStream.range(0, network.size())
                .mapToDouble(client -> millisViaLeader(client, leader))
                .average()
                .orElse(0);
    }

    /// Returns the latency of a quorum read. The read asks the replicas in the order of the partition map, not the
    /// nearest ones. It asks the remaining replicas only if the first ones are slow.
    private double quorumReadMillis(int client, List<Integer> replicas) {
        double firstChoiceMillis = replicas.stream()
                .filter(replica -> replica != client)
                .limit(network.size() / 2)
                .mapToDouble(replica -> network.roundTrip(client, replica))
                .max()
                .orElse(0);
        return Math.min(firstChoiceMillis, HEDGE_MILLIS + network.roundTripToMajority(client));
    }

    /// Returns the round trip from the client to the leader plus the round trip from the leader to a majority.
    private double millisViaLeader(int client, int leader) {
        return network.roundTrip(client, leader) + network.roundTripToMajority(leader);
    }
}
