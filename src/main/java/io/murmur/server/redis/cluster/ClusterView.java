package io.murmur.server.redis.cluster;

import java.util.function.Consumer;

/// Gives access to the cluster as this node knows it. Implemented by the node. Thread-safe, and cheap enough for every
/// command.

public interface ClusterView {

    /// The current snapshot. It stays the same object until something changes, so that derived data can be cached.
    ClusterSnapshot current();

    /// Passes each later snapshot to `listener`, in place of an earlier listener.
    void whenChanged(Consumer<ClusterSnapshot> listener);

    /// Whether all members accept values that are larger than the first release accepted.
    boolean takesLargeValues();

    /// Whether clients can choose among numbered databases. Once true, it stays true.
    boolean hasDatabases();

    /// Whether all members know locks and fences. Once true, it stays true.
    boolean hasLocks();

    /// Whether all members know `KV.ONCE` with a sequence number. Once true, it stays true.
    boolean hasSequencedOnce();

    /// Whether all members can list fences and raise the counters of tokens. Once true, it stays true.
    boolean hasFenceBackups();

    /// Whether all members can write leaderless elements together with an expiry time. Once true, it stays true.
    boolean hasExpiringElements();

    /// The time that decides whether values have expired, in milliseconds since 1970.
    long wallMillis();

    /// The time to which a relative expiry is added. It is later than [#wallMillis] if clocks differ and it is unclear
    /// which are right.
    long latestMillis();
}
