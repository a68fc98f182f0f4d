package io.murmur.server.redis.cluster;

/// How a port presents the server to its clients.
public enum ServerMode {
    /// The server appears as a node of a Redis Cluster, which has part of the keys.
    CLUSTER("cluster"),
    /// The server appears as a single Redis server, which has all keys.
    STANDALONE("standalone"),
    /// The server appears as a Redis Sentinel, which has no keys.
    SENTINEL("sentinel");

    private final String displayName;

    ServerMode(String displayName) {
        this.displayName = displayName;
    }

    /// Returns the name of the mode as `INFO` and `HELLO` show it.
    public String displayName() {
        return displayName;
    }
}
