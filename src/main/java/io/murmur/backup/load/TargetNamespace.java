package io.murmur.backup.load;

import io.murmur.capacity.Evictable;
import java.util.List;

/// A namespace of the cluster that keys are loaded into.
///
/// @param protocol the replication protocol: `active`, `passive`, `raft` or `paxos`
/// @param together whether a single Raft group holds all keys of the namespace
/// @param isLastWriter whether its `conflict` setting is `last-writer`
/// @param evictableByDatabase which keys a size limit may evict in each database; empty if none
public record TargetNamespace(
        String name, String protocol, boolean together, boolean isLastWriter, List<Evictable> evictableByDatabase) {

    /// The number of elements from which a leaderless collection without rows refuses further ones.
    public static final int LEADERLESS_ELEMENTS_MAX = 10_000;

    public Evictable evictableIn(int database) {
        return evictableByDatabase.isEmpty() ? Evictable.NONE : evictableByDatabase.get(database);
    }

    /// Returns whether readers see all concurrent values of a key.
    boolean showsSiblings() {
        return isLeaderless() && !isLastWriter;
    }

    public boolean isRaft() {
        return protocol.equals("raft");
    }

    /// Returns whether the protocol is `active` or `passive`. Murmur does not call `paxos` leaderless.
    public boolean isLeaderless() {
        return !isRaft() && !protocol.equals("paxos");
    }
}
