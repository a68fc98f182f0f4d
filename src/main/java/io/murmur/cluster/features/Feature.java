package io.murmur.cluster.features;

/// Features that can be used only if every member supports them. The number of each is its feature level: a cluster
/// uses the feature once all members have reached that level.
public enum Feature {
    /// All slots of a consecutive range have the same first replica.
    SLOTS_IN_RUNS(1),
    /// Values, and so messages between nodes, may be larger than in the first release.
    LARGE_VALUES(1),
    /// Commands can create and change users, which are the same on all nodes.
    SHARED_USERS(1),
    /// Keys can be in numbered databases. An operator switches them on in clusters that existed before.
    DATABASES(2),

    /// The members, the placement of replicas and the namespaces can change.
    EPOCHS(3),

    /// A namespace without keys can change to or from `protocol = raft`.
    PROTOCOL_CHANGES(4),

    /// The time of a `raft` partition can go back after the clocks were ahead. A leader of an earlier version would
    /// continue from the highest time, and expire the keys that were written since.
    TIME_GOES_BACK(4),

    /// Large strings of `raft` namespaces are stored in chunks.
    SPLIT_STRINGS(5),

    /// A leader reports to the client's node how long a command was queued and how long it ran.
    QUEUE_TIME(5),

    /// A spread `raft` namespace can have `commit = two-phase` or `commit = three-phase`.
    TRANSACTIONS(6),

    /// A namespace can have `protocol = paxos`.
    PAXOS(6),

    /// Clients can use locks with fencing tokens, and fenced commands.
    LOCKS(6),

    /// A page of a collection can hold corrections for the counts in the pages below it.
    COUNT_CORRECTIONS(7),

    /// `KV.ONCE` takes sequence numbers, and can end a transaction.
    SEQUENCED_ONCE(8),

    /// Nodes tell each other which keys change, for `CLIENT TRACKING`. Commands and accepts can name their writer.
    TRACKING(8),

    /// Groups can list their fences for a backup, and raise their token counters for a restore.
    FENCE_BACKUPS(10),

    /// One write can put elements into a leaderless collection together with their expiry time.
    EXPIRING_ELEMENTS(10),

    /// A library of functions can use the Lua object `server` while it is loaded.
    LUA_SERVER_OBJECT(16),

    /// A group can hold more than one list of loaded scripts.
    MANY_SCRIPTS(16),

    /// The row of a string can say that the string only looks like a lock.
    PLAIN_MARKS(16),

    /// One write can replace a leaderless key with a collection of any size.
    CONTENT_WRITES(16),
    /// The fields of a hash can have expiry times, which need a new kind of row.
    FIELD_EXPIRY(9),

    /// All groups execute a transaction at the same time, and a flush takes effect between transactions.
    TRANSACTION_TIME(10),

    /// The replica on a client's node confirms that client's reads and completes its writes, in `raft` and `paxos`.
    QUORUM_SHORTCUTS(11),

    /// An epoch can say where leaders and proposers should be, and a namespace can name its preferred leaders.
    LEADER_PLACEMENT(11),

    /// Replies name their log index, and sessions and stale reads can use the replica on the client's node.
    LOCAL_READS(11),

    /// Raft log entries can hold patches of rows instead of whole rows.
    ROW_PATCHES(12),

    /// A data directory can hold rows of leaderless keys that are only in its row journal. Only older releases write
    /// it.
    WRITE_BACK(12),

    /// Namespaces and databases can have size limits. Nodes exchange sizes and uses of keys, and store sizes.
    SIZE_LIMITS(13),

    /// Nodes announce their sentinel ports to each other.
    SENTINEL_PORTS(14),

    /// An epoch can hold libraries of Lua functions. Groups store their version, and execute `FCALL`.
    FUNCTIONS(14),

    /// Leaders and proposers execute the conditional commands and the stream deletions of Redis 8 and Valkey.
    CONDITIONAL_COMMANDS(14),

    /// Nodes send their commands to the nodes that have a client in `MONITOR`.
    MONITOR(14),

    /// Members exchange reports about absent members. An epoch can record self-repair, and expendable namespaces.
    SELF_REPAIR(15),

    /// Nodes exchange the ages of their evictable keys, so that a limit evicts the coldest keys of all its partitions.
    KEY_AGES(16),

    /// A plan can remove a namespace without keys.
    NAMESPACE_REMOVAL(16),

    /// The first replica of a leaderless key executes commands, transactions and scripts. A namespace can allow
    /// conditions. Leaderless keys can be lists, and large collections have a row for each element.
    LEADERLESS_COMMANDS(16),

    /// An idle node sends regular heartbeats only to a few members, and a node that stops leaves the Pekko cluster.
    SCALABLE_MEMBERSHIP(17),

    /// The inner pages of a `raft` collection can hold elements.
    BUFFERED_ELEMENTS(18),

    /// A leaderless score keeps the condition of its `ZADD GT` or `ZADD LT`.
    CONDITIONAL_SCORES(19),

    /// A node reports the settings that `murmur tune` has changed, for the dashboards of the other nodes.
    TUNING_REPORTS(19),

    /// A fallback node changes to a new writer id before it writes a key that it has handed off.
    WRITER_GENERATIONS(19),

    /// A script on leaderless keys can use undeclared keys of its slot.
    UNDECLARED_KEYS(19),

    /// The replica of a large leaderless command tells the node that has forwarded it to wait longer.
    EXTENDED_TIME(19),

    /// A copy of a leaderless collection is hidden until its last page, and gets its expiry time in the same write.
    STAGED_COPIES(19),

    /// The elements of an oversized leaderless collection move into rows.
    CONVERTED_HEADS(19),

    /// Readers derive when an addition to a leaderless key expires, so its writer need not copy that time.
    DERIVED_EXPIRY(19),

    /// The tree of a large leaderless collection can lag behind rows that hold only a part of a write.
    HIDDEN_WRITES(19),

    /// A move or a rebuild can fetch the objects of many keys by name.
    KEY_SWEEPS(19),
    /// The small leaderless reads and writes of a batch share their messages.
    RUNS(19),

    /// A data directory can hold leaderless writes that are only in the log of its database.
    BATCH_LOG(19),
    /// An epoch can name linked clusters, and nodes relay their messages.
    LINKS(19),

    /// A Raft group can have a change feed, and prepared transactions can hold its entries.
    CHANGE_FEEDS(19),

    /// The setting `changes` can suspend a feed, and a Raft group stores since when it is suspended.
    SUSPENDED_FEEDS(20),

    /// An audit can cover the Paxos registers of absent keys, and can compare and discard the survivors of a loss.
    AUDIT_SCOPES(20),
    /// An epoch can hold the highest fencing token of the namespaces that plans have changed.
    TOKEN_FLOOR(20),
    /// Linked clusters tell each other which evictable keys their clients read.
    LINKED_READS(20),

    /// A user is stored and exchanged as separate rights, so that concurrent changes merge.
    USER_RIGHTS(20),

    /// Raft entries carry checks of the rows that they are based on, and a majority can outvote a replica's rows.
    ROW_CHECKS(20),
    /// A follower answers reads from its own rows, after it has asked the leader for a read index.
    READ_INDEX(20),

    /// A gateway passes the pages of large collections on to the other replicas of its cluster.
    SPOOLS(20),

    /// A replica that is filled copies the bounds of the operation ids that its sources have seen.
    OPERATION_COPIES(20),
    /// Fallback nodes learn the history of the keys on whose purge they vote.
    PURGE_FLOOR(20),
    /// A lane records that it has dropped rows after a handoff.
    HANDOFF_MARKS(20),

    /// Repair fetches an object in pieces if it does not fit into a message.
    OBJECT_PIECES(20),
    /// Replicas vote in the head of a collection to free a copy whose writer is gone.
    STAGE_VOTES(20),
    /// Replicas confirm the deleted sums of counters in element rows.
    CONFIRMED_SUMS(20),
    /// A note on the end of a large collection can depend on the deadlines that its writer had.
    BOUND_ROW_NOTES(20),
    /// A writer can have more than two spans in the head of a collection, one for each life of the key.
    SPANS_OF_LIVES(20),

    /// An announcement to a linked cluster can carry its first page.
    STANDING_FETCHES(20),

    /// The gateways of a cluster tell each other whether the targets of moves have arrived over a link.
    HELD_MOVES(20),

    /// The nodes of linked clusters exchange heartbeats, and their messages name the sending process.
    LINK_HEARTBEATS(20),

    /// Epochs and greetings name the source of a region's first copy, and `murmur rebuild-region` can renew a region.
    REGION_REBUILD(20),

    /// A leaderless program can be told to fail instead of deleting a key.
    PIPELINED_REMOVALS(20),

    /// Replicas tell a linked cluster their context of a key, before that drops its expired values.
    LINKED_RENEWALS(20),

    /// A namespace can have `access = read-only`.
    READ_ONLY(20),

    /// A plan can move the keys of a namespace to another protocol.
    KEY_MOVES(20);

    /// The highest level of this version. The first release does not send a level, which counts as 0.
    static final int OWN_LEVEL = 20;

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    /// Returns the highest level of this version.
    public static int ownLevel() {
        return OWN_LEVEL;
    }

    /// Returns the level that a cluster must have reached to use this feature.
    public int level() {
        return level;
    }

    /// Returns whether all members of a cluster at `commonLevel` support this feature.
    public boolean isAvailableAt(int commonLevel) {
        return level <= commonLevel;
    }
}
