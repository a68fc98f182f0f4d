package io.murmur.cluster.features;

/// Features that can be used only if every member supports them.
public enum Feature {
    /// All slots of a consecutive range have the same first replica.
    SLOTS_IN_RUNS(1),
    /// Values, and so messages between nodes, may be larger than in the first release.
    LARGE_VALUES(1),
    /// Commands can set users, which are the same on all nodes.
    SHARED_USERS(1),
    /// Keys can be in numbered databases. An operator switches them on in clusters that existed before.
    DATABASES(2),

    /// Members, the places of replicas and the namespaces can change.
    EPOCHS(3),

    /// A namespace without keys can get or lose `protocol = raft`.
    PROTOCOL_CHANGES(4),

    /// The time of a `raft` partition goes back after the clocks were ahead. A leader of an earlier version would go on
    /// from the greatest time, and expire the keys that were written since.
    TIME_GOES_BACK(4),

    /// Large strings of `raft` namespaces are stored in chunks.
    SPLIT_STRINGS(5),

    /// A leader tells the node of a client how long its command has waited and run.
    QUEUE_TIME(5),

    /// A spread `raft` namespace can have `commit = two-phase` or `commit = three-phase`.
    TRANSACTIONS(6),

    /// A namespace can have `protocol = paxos`.
    PAXOS(6),

    /// Locks with fencing tokens, and fenced commands.
    LOCKS(6),

    /// A page of a collection can hold corrections for the counts in the pages below it.
    COUNT_CORRECTIONS(7),

    /// `KV.ONCE` takes sequence numbers, and can end a transaction.
    SEQUENCED_ONCE(8),

    /// Nodes tell each other which keys change, for `CLIENT TRACKING`. Commands and accepts can name their writer.
    TRACKING(8),

    /// Groups can list their fences for a backup, and raise their counters of tokens for a restore.
    FENCE_BACKUPS(10),

    /// One write can put elements into a leaderless collection together with their expiry time.
    EXPIRING_ELEMENTS(10),

    /// The fields of a hash can have expiry times, which need a new kind of row.
    FIELD_EXPIRY(9),

    /// All groups execute a transaction at the same time, and a flush takes effect between transactions.
    TRANSACTION_TIME(10);

    /// The highest level of this version. The first release does not send a level, which counts as 0.
    static final int OWN_LEVEL = 10;

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    /// The highest level of this version.
    public static int ownLevel() {
        return OWN_LEVEL;
    }

    /// The level that a cluster has reached if it uses the feature.
    public int level() {
        return level;
    }

    /// Whether all members of a cluster at `commonLevel` support the feature.
    public boolean isIn(int commonLevel) {
        return level <= commonLevel;
    }
}
