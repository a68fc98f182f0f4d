package io.murmur.cluster.gossip;

import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguards;

/// Settings of gossip.
///
/// @param fanout number of random nodes with which an exchange is opened each round
/// @param messageBytesMax maximum size of a message, unless the versions of a single bucket are longer
/// @param reportsPerRound number of new reports that all nodes together create in a round. In a large cluster each
///     node waits some rounds before it reports a change, unless it is urgent
/// @param repeatPauses after this many such waiting times a node reports although nothing has changed; 0 for never
/// @param safeguards all of them, except in tests
public record GossipSettings(
        int fanout, int messageBytesMax, int reportsPerRound, int repeatPauses, Safeguards safeguards) {

    private static final int BYTES_LEAST = 2_048;
    private static final int AROUND_BYTES = 32;
    private static final int WANTED_PART = 4;

    public static final GossipSettings DEFAULT = new GossipSettings(1, 64 * 1024, 64, 5, Safeguards.ALL);

    public GossipSettings {
        Invariant.check(fanout > 0 && reportsPerRound > 0 && repeatPauses >= 0, "gossip that says something");
        Invariant.check(messageBytesMax >= BYTES_LEAST, "a message holds the hashes of a large cluster's buckets");
    }

    /// Part of a message for reports.
    int reportBytesMax() {
        return messageBytesMax - wantedBytesMax() - AROUND_BYTES;
    }

    /// Part of a message for the ids of nodes whose reports are wanted.
    int wantedBytesMax() {
        return messageBytesMax / WANTED_PART;
    }

    /// Number of rounds between two reports of a node.
    int pauseRounds(int members) {
        return Math.ceilDiv(members, reportsPerRound);
    }
}
