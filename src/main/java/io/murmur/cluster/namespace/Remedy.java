package io.murmur.cluster.namespace;

/// The change of namespaces that would let a command run, after a leaderless namespace has refused it.
public enum Remedy {
    /// Either `conditions = best-effort` or `protocol = raft`.
    CONDITIONS("best-effort-or-raft"),
    /// `protocol = raft`. Conditions would not help.
    RAFT("raft"),
    /// One Raft group for all keys, because the command uses keys of several slots or keys that it has not named.
    ONE_GROUP("raft-together");

    private final String word;

    Remedy(String word) {
        this.word = word;
    }

    /// Returns the name in metrics and JSON documents.
    public String word() {
        return word;
    }

    /// Returns whether a namespace refuses the commands that need this change.
    public boolean isNeededBy(Namespace namespace) {
        return namespace.isLeaderless() && !(this == CONDITIONS && namespace.hasBestEffortConditions());
    }
}
