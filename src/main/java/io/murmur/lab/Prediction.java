package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import io.murmur.node.configuration.ConfigurationFile;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The latency that round trips alone give a command. The client is beside its node.
final class Prediction {

    private static final double HEDGE_MILLIS =
            ConfigurationFile.reference().getDuration("murmur.coordinator.hedge-after", TimeUnit.MILLISECONDS);

    private final Network network;

    Prediction(Network network) {
        this.network = network;
    }

    /// The time of a command, in milliseconds. A Paxos write is taken to need one round, because the same proposer
    /// has written the key before.
    ///
    /// @param leaders of the command's keys, in the order of their Raft groups
    /// @param replicas of its first key, in their order
    double millis(Protocol protocol, boolean isWrite, int client, List<Integer> leaders, List<Integer> replicas) {
        double slowest = leaders.stream()
                .mapToDouble(leader -> through(client, leader))
                .max()
                .orElse(0);
        return switch (protocol) {
            case PASSIVE -> 0;
            case ACTIVE -> isWrite ? network.toMajority(client) : quorumRead(client, replicas);
            case RAFT, PAXOS -> slowest;
            // A read fetches the versions of its keys, and then their values.
            case TWO_PHASE -> isWrite ? slowest : 2 * slowest;
            // The first group stores the decision.
            case THREE_PHASE -> slowest + (isWrite ? through(client, leaders.getFirst()) : slowest);
        };
    }

    /// The mean over all clients of a command that this node orders.
    double meanThrough(int leader) {
        return IntStream.range(0, network.size())
                .mapToDouble(client -> through(client, leader))
                .average()
                .orElse(0);
    }

    /// A read asks the first replicas in their order, not the nearest ones. It asks the others if those are slow.
    private double quorumRead(int client, List<Integer> replicas) {
        double asked = replicas.stream()
                .filter(replica -> replica != client)
                .limit(network.size() / 2)
                .mapToDouble(replica -> network.roundTrip(client, replica))
                .max()
                .orElse(0);
        return Math.min(asked, HEDGE_MILLIS + network.toMajority(client));
    }

    /// To the leader and back, and from the leader to a majority and back.
    private double through(int client, int leader) {
        return network.roundTrip(client, leader) + network.toMajority(leader);
    }
}
