package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.resp.Request;

/// What commands see of their partition and of the cluster, beside keys.
public interface Surroundings {
    /// All keys are here, and nobody subscribes to anything.
    Surroundings ALONE = new Surroundings() {};

    /// Whether a key belongs to this partition. Scripts and `SORT` name keys that no server has looked at.
    default boolean holds(Key key) {
        return true;
    }

    /// Whether the namespace of this partition has transactions across groups.
    default boolean commitsAcrossGroups() {
        return false;
    }

    /// Whether a key is in the namespace of this partition, and that commits across groups. For errors.
    default boolean commitsWith(Key key) {
        return false;
    }

    /// Whether a key must not be used at the moment, since its namespace is being added or changes its protocol.
    default boolean isReserved(Key key) {
        return false;
    }

    /// The name of the namespace of a key, for errors.
    default String namespaceOf(Key key) {
        return "default";
    }

    /// Whether the keys whose names begin like that of `prefix` belong to this partition, as far as they are in one
    /// namespace.
    default boolean holdsAllWith(Key prefix) {
        return true;
    }

    /// Whether the cluster has more namespaces than that of this partition.
    default boolean hasOtherNamespaces() {
        return false;
    }

    /// How many numbered databases may be used: 1 until the others are switched on.
    default int databases() {
        return Key.DATABASES;
    }

    /// Whether keyspace events of a class are switched on.
    default boolean wantsEvents(char kind) {
        return false;
    }

    /// A row has changed, so clients must drop the key from their caches.
    ///
    /// @param writer the [Client#writer] that alone caused the change, or 0
    default void changed(Key key, long writer) {}

    /// Whether the keys that a command looks up count as hits and misses.
    default boolean countsLookups(Request command) {
        return false;
    }

    /// Takes the [Lookups] of a command, transaction or script that is complete.
    default void counted(int hits, int misses, int expired) {}

    /// Whether the time of the partition may go back to that of the clocks, after they were ahead.
    default boolean mayTurnTimeBack() {
        return false;
    }

    /// Whether all nodes can read a string that is split into chunks.
    default boolean maySplitStrings() {
        return false;
    }

    /// Whether all nodes can read the pages of a collection whose counts are corrected by the pages above them.
    default boolean mayCorrectCounts() {
        return false;
    }

    /// Whether replies may tell other nodes how long their commands have waited at the leader.
    default boolean reportsQueueTime() {
        return false;
    }

    /// Whether all nodes know locks and fences.
    default boolean hasLocks() {
        return true;
    }

    /// Whether all nodes can read a hash whose fields expire.
    default boolean mayExpireFields() {
        return true;
    }

    /// Whether the group may have rows of transactions across groups, even if its namespace allows no new ones.
    default boolean mayShareTransactions() {
        return false;
    }

    /// Whether all nodes know the steps that give a transaction across groups one time, and the steps of a flush.
    default boolean hasTransactionTime() {
        return true;
    }

    /// How many subscribers a message would reach.
    default long receivers(byte[] channel, boolean isSharded) {
        return 0;
    }
}
