package io.murmur.load.raft;

import io.murmur.load.scene.NodeFault;

/// The parameters of the drill for `raft` and `paxos`.
///
/// @param clientsPerNode the number of clients of each protocol on each node
/// @param thinkMicros a client's average pause between steps
/// @param steadyMillis how long the load runs before and after a fault
/// @param faultMillis how long a fault lasts
/// @param readyMillis the timeout for all nodes to serve again, and for the reads afterwards
/// @param endedMillis how long `raft` clients of other nodes may wait when a process exits, or 0 for no limit
/// @param silentMillis how long these clients may wait when a node stops replying, or 0 for no limit
/// @param paxosMillis how long `paxos` clients may wait in both cases, or 0 for no limit
record RaftPlan(
        int clientsPerNode,
        int thinkMicros,
        long steadyMillis,
        long faultMillis,
        long readyMillis,
        long endedMillis,
        long silentMillis,
        long paxosMillis) {

    private static final int CLIENTS_MAX = 50;
    private static final int THINK_MICROS_MIN = 100;
    private static final long HIT_MILLIS_MAX = 60_000;

    /// @throws IllegalArgumentException if the load would be too long or too heavy for the machine
    RaftPlan {
        require(clientsPerNode > 0 && clientsPerNode <= CLIENTS_MAX, "a node has 1 to " + CLIENTS_MAX + " clients");
        require(thinkMicros >= THINK_MICROS_MIN, "clients pause for " + THINK_MICROS_MIN + " microseconds at least");
        require(
                faultMillis > 0 && faultMillis <= HIT_MILLIS_MAX,
                "a fault lasts up to " + HIT_MILLIS_MAX / 1000 + " seconds");
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }

    /// Returns how long clients of other nodes may wait, or 0 for no limit.
    long waitMillisMax(NodeFault hit, Protocol protocol) {
        return switch (hit.silence()) {
            case ENDED -> protocol == Protocol.PAXOS ? paxosMillis : endedMillis;
            case SILENT -> protocol == Protocol.PAXOS ? paxosMillis : silentMillis;
            case EVERYWHERE -> 0;
        };
    }
}
