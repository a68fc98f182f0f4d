package io.murmur.server.redis.cluster;

import java.util.function.Consumer;

/// Gives the Redis server access to the cluster as this node knows it. The node implements it. All methods are
/// thread-safe, and cheap enough to call for every command.

public interface ClusterView {

    /// Returns the current snapshot. It is the same object until something changes, so callers can cache data derived
    /// from it.
    ClusterSnapshot current();

    /// Registers a listener that receives each later snapshot. It replaces any earlier listener.
    void setChangeListener(Consumer<ClusterSnapshot> listener);

    /// Returns whether all members accept values that exceed the limit of the first release.
    boolean acceptsLargeValues();

    /// Returns whether clients can select numbered databases. Once true, it stays true.
    boolean hasDatabases();

    /// Returns whether all members support locks and fences. Once true, it stays true.
    boolean hasLocks();

    /// Returns whether all members have the conditional commands and stream deletions of Redis 8 and Valkey. Once
    /// true, it stays true.
    boolean hasConditionalCommands();

    /// Returns whether all members support local sessions. Once true, it stays true.
    boolean hasLocalReads();

    /// Returns whether all members support `KV.ONCE` with a sequence number. Once true, it stays true.
    boolean hasSequencedOnce();

    /// Returns whether all members can list fences and raise the counters of fencing tokens, as backup and restore
    /// require. Once true, it stays true.
    boolean hasFenceBackups();

    /// Returns whether all members can write leaderless elements together with an expiry time. Once true, it stays
    /// true.
    boolean hasExpiringElements();

    /// Returns whether all members can replace a leaderless key with a collection in one write.
    boolean hasContentWrites();

    /// Returns whether all members can hide a copy of a leaderless collection until its last page.
    boolean hasStagedCopies();

    /// Returns whether the cluster is linked with another region.
    boolean hasLinks();

    /// Returns whether all members can execute commands, transactions and scripts as the first replica of a
    /// leaderless key. Once true, it stays true.
    boolean hasLeaderlessCommands();

    /// Returns whether concurrent `ZADD GT` and `ZADD LT` merge on leaderless keys. Once true, it stays true.
    boolean hasConditionalScores();

    /// Returns whether all members can execute pipelined removals of leaderless elements as one program.
    boolean hasPipelinedRemovals();

    /// Returns the time that decides whether values have expired, in milliseconds since 1970.
    long wallMillis();

    /// Returns the time to which a relative expiry is added. It is later than [#wallMillis] if the clocks of the
    /// nodes differ and it is unclear which are right.
    long latestMillis();

    /// Returns how far [#latestMillis] is ahead of [#wallMillis].
    default long clockLeadMillis() {
        long latestMillis = latestMillis();
        // The wall clock is read second, so that a tick between the two readings is no lead.
        return Math.max(0, latestMillis - wallMillis());
    }
}
