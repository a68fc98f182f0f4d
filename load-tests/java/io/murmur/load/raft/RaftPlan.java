package io.murmur.load.raft;

/// The parameters of a drill.
///
/// @param clientsPerNode how many clients each node has for each protocol
/// @param thinkMicros pause of a client between steps, on average
/// @param steadyMillis load before and after a hit
/// @param hitMillis how long a hit lasts
/// @param readyMillis limit for all nodes to serve again, and for all reads afterwards
/// @param endedMillis how long `raft` clients of other nodes may wait when a process ends; 0 for any time
/// @param silentMillis the same when a node falls silent
/// @param paxosMillis the same for `paxos` clients, in both cases
record RaftPlan(
        int clientsPerNode,
        int thinkMicros,
        long steadyMillis,
        long hitMillis,
        long readyMillis,
        long endedMillis,
        long silentMillis,
        long paxosMillis) {

    private static final int CLIENTS_MAX = 50;
    private static final int THINK_MICROS_MIN = 100;
    private static final long HIT_MILLIS_MAX = 60_000;

    /// @throws IllegalArgumentException if it would load the machine for too long, or with too much
    RaftPlan {
        require(clientsPerNode > 0 && clientsPerNode <= CLIENTS_MAX, "a node has 1 to " + CLIENTS_MAX + " clients");
        require(thinkMicros >= THINK_MICROS_MIN, "clients pause for " + THINK_MICROS_MIN + " microseconds at least");
        require(
                hitMillis > 0 && hitMillis <= HIT_MILLIS_MAX,
                "a fault lasts up to " + HIT_MILLIS_MAX / 1000 + " seconds");
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }

    /// How long clients of other nodes may wait; 0 for any time.
    long waitMillisMax(Hit hit, Protocol protocol) {
        return switch (hit.silence()) {
            case ENDED -> protocol == Protocol.PAXOS ? paxosMillis : endedMillis;
            case SILENT -> protocol == Protocol.PAXOS ? paxosMillis : silentMillis;
            case EVERYWHERE -> 0;
        };
    }
}
