package io.murmur.cluster.gossip;

import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguards;

/// The settings of the gossip protocol.
///
/// @param fanout the number of random nodes with which a node opens an exchange in each round
/// @param messageBytesMax the maximum size of a message. It is exceeded only if the versions of a single bucket are
///     larger
/// @param reportsPerRound the number of new reports that all nodes together create in a round. In a large cluster,
///     each node therefore pauses for some rounds before it reports a change that is not urgent
/// @param repeatPauses the number of such pauses after which a node reports although nothing has changed; 0 for never
/// @param safeguards the enabled safety rules; all of them except in tests
public record GossipSettings(
        int fanout, int messageBytesMax, int reportsPerRound, int repeatPauses, Safeguards safeguards) {

    private static final int MESSAGE_BYTES_MIN = 2_048;
    private static final int OVERHEAD_BYTES = 32;
    private static final int WANTED_BYTES_DIVISOR = 4;

    public static final GossipSettings DEFAULT = new GossipSettings(1, 64 * 1024, 64, 5, Safeguards.ALL);

    public GossipSettings {
        Invariant.check(
                fanout > 0 && reportsPerRound > 0 && repeatPauses >= 0,
                "fanout and reportsPerRound must be positive, and repeatPauses not negative");
        Invariant.check(
                messageBytesMax >= MESSAGE_BYTES_MIN,
                "a message must be able to hold the bucket hashes of a large cluster");
    }

    /// Returns the number of bytes in a message that are available for reports.
    int reportBytesMax() {
        return messageBytesMax - wantedBytesMax() - OVERHEAD_BYTES;
    }

    /// Returns the number of bytes in a message that are available for the ids of nodes whose reports are wanted.
    int wantedBytesMax() {
        return messageBytesMax / WANTED_BYTES_DIVISOR;
    }

    /// Returns the number of rounds between two reports of a node.
    int pauseRounds(int memberCount) {
        return Math.ceilDiv(memberCount, reportsPerRound);
    }
}
