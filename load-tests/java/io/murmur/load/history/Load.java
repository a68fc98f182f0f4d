package io.murmur.load.history;

import io.murmur.load.target.Fleet;

/// The parameters of the clients' load.
///
/// @param prefix the prefix of all keys
/// @param keys the number of keys, not counting the one hot key
/// @param valueBytes the size of a value
/// @param workersPerNode the number of clients of each node
/// @param thinkMicros a client's pause between operations
/// @param timeoutMillis the timeout of one operation
public record Load(String prefix, int keys, int valueBytes, int workersPerNode, int thinkMicros, int timeoutMillis) {

    /// Returns the same load with another key prefix.
    public Load withPrefix(String other) {
        return new Load(other, keys, valueBytes, workersPerNode, thinkMicros, timeoutMillis);
    }

    /// Creates a client of one node.
    public HistoryClient dialogue(Fleet fleet, int node) {
        return new HistoryClient(fleet.caller(node, timeoutMillis), node, new Values(prefix, valueBytes));
    }
}
