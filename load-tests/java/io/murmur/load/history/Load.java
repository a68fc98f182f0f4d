package io.murmur.load.history;

import io.murmur.load.target.Fleet;

/// The load of the clients.
///
/// @param prefix of all keys
/// @param keys in addition to the one that is used most
/// @param valueBytes size of a value
/// @param workersPerNode clients of each node
/// @param thinkMicros pause of a client between operations
/// @param timeoutMillis limit of one operation
public record Load(String prefix, int keys, int valueBytes, int workersPerNode, int thinkMicros, int timeoutMillis) {

    /// The same load with another key prefix.
    public Load withPrefix(String other) {
        return new Load(other, keys, valueBytes, workersPerNode, thinkMicros, timeoutMillis);
    }

    /// A client of one node.
    public Dialogue dialogue(Fleet fleet, int node) {
        return new Dialogue(fleet.caller(node, timeoutMillis), node, new Values(prefix, valueBytes));
    }
}
