package io.murmur.sim.gossip;

import io.murmur.cluster.gossip.GossipSettings;
import io.murmur.machine.Safeguards;

/// The scenario that one run of [Spread] measures.
///
/// @param lossPercent the percentage of messages that are lost
/// @param upset the event that happens while reports spread
record SpreadPlan(int nodes, int fanout, int lossPercent, Upset upset) {

    /// An event that happens while reports spread.
    enum Upset {
        /// One node has a new report, nothing else happens.
        NONE,
        /// The nodes were separated into two halves. Twenty nodes of each have new reports, and the network
        /// partition ends.
        CUT,
        /// A tenth of the nodes are paused when another node has a new report. They continue when all others
        /// know it.
        PAUSE,
        /// The condition of every node changes in each round, so each node makes reports as often as it may.
        BUSY
    }

    private static final int BYTES_MAX = 64 * 1024;
    private static final int NEWS_OF_HALF = 20;

    int news() {
        return upset == Upset.CUT ? 2 * Math.min(NEWS_OF_HALF, nodes / 2) : 1;
    }

    /// Returns the gossip settings. Messages carry only new reports, unless all nodes have new reports.
    GossipSettings settings() {
        return upset == Upset.BUSY
                ? new GossipSettings(fanout, BYTES_MAX, GossipSettings.DEFAULT.reportsPerRound(), 0, Safeguards.ALL)
                : new GossipSettings(fanout, BYTES_MAX, 1, 0, Safeguards.ALL);
    }

    /// Returns the binary logarithm of the number of nodes, rounded up. The mean number of rounds is compared with
    /// it.
    int doublings() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(nodes - 1);
    }
}
