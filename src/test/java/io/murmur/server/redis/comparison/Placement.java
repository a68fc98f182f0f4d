package io.murmur.server.redis.comparison;

/// Where the keys of a trial are. Both servers get the same names, although the prefixes mean nothing to Redis.
enum Placement {
    /// In one Raft group.
    RAFT(""),
    /// In one slot of the namespace `default`, which is `active`.
    ACTIVE("{slot}"),
    /// In one slot of the namespace `passive`.
    PASSIVE("passive:{slot}"),
    /// In different slots of the namespace `default`, which is `active`.
    SPREAD("");

    private final String prefix;

    Placement(String prefix) {
        this.prefix = prefix;
    }

    boolean isLeaderless() {
        return this != RAFT;
    }

    /// Returns the name under which a key is sent.
    String nameOf(String key) {
        return prefix + key;
    }

    /// `COMMAND GETKEYS` does not depend on the namespace, and a script cannot have leaderless keys of several slots.
    boolean allows(Way way) {
        return this == RAFT || (way.executes() && !(this == SPREAD && way == Way.SCRIPT));
    }
}
