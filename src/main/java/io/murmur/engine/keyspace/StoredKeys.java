package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/// Gives a [Workspace] read access to the keys as they were before the command. Each protocol provides an
/// implementation.
@FunctionalInterface
public interface StoredKeys {

    /// Returns the item of `key`, or null if there is none. The item may have expired.
    ///
    /// If the item is only on disk, an implementation may throw an exception, load the item, and execute the
    /// command again. This is safe because the command has changed only its workspace.
    @Nullable
    Item find(Key key);

    /// Returns the next page of keys after `key`, without gaps. The page may contain deleted keys, whose item is
    /// null. An empty page marks the end.
    ///
    /// @param databaseMask the bit mask of the databases to list; see [Key#isInAnyOf]
    /// @param rows the approximate size of the page
    default NavigableMap<Key, @Nullable Item> pageAfter(int databaseMask, Key key, int rows) {
        throw new Aborted("NOTSUPPORTED", "keys cannot be listed here; nothing was done");
    }

    /// Returns the rows of [HiddenKeys#REPLY_DATABASES] if they are stored with the key of the command, as in Paxos.
    default List<Key> replyRows() {
        return List.of();
    }

    /// Checks the time limit. It is called periodically while a long command executes.
    ///
    /// @throws Aborted if the command has exceeded its time limit
    default void checkTime() {}

    /// Returns the name of the protocol that stores these keys, for error messages.
    default String protocol() {
        return "raft";
    }

    /// Returns false if the item of a key is known to have no pages. Such an item can be replaced without being
    /// read.
    default boolean mayHavePages(Key key) {
        return true;
    }

    /// Returns false if a key is known to have neither expired by `wallMillis` nor been flushed, without reading it.
    default boolean mayHaveEnded(Key key, long wallMillis) {
        return true;
    }

    /// Returns whether a flush that is in progress has yet to delete this existing key. If so, a lookup deletes the
    /// key.
    default boolean isFlushed(Key key) {
        return false;
    }

    /// Returns whether a command may access a key.
    default boolean mayAccess(Key key, CommandEnvironment environment) {
        return environment.ownsKey(key);
    }

    /// Returns whether the command is part of a cross-group transaction, which has lower limits.
    default boolean isAcrossGroups() {
        return false;
    }

    /// Returns whether a lookup may remove the expired fields of a hash. Removing them reads pages and may allocate
    /// page numbers. A cross-group transaction leaves this work to the leader, because it would have to fetch each
    /// page.
    default boolean mayRemoveFields() {
        return !isAcrossGroups();
    }

    /// Returns the place where commands leave the pages of collections for later commands, or null if each command must
    /// read its pages with [#find].
    default @Nullable OpenTrees openTrees() {
        return null;
    }

    /// Returns the key of a hidden row in the same group as `owner`. Each group numbers its own pages, so a command
    /// whose keys are in several groups needs this mapping.
    default Key inGroupOf(Key owner, Key hidden) {
        return hidden;
    }

    /// Returns the log to which commands report their effects.
    default EffectLog effects() {
        return EffectLog.NONE;
    }

    /// Returns whether each changed page is replicated as a row of its own, so that [Buffers] save work.
    default boolean writesSinglePages() {
        return false;
    }
}
