package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/// The keys as they are before a command.
@FunctionalInterface
public interface StoredKeys {

    /// The item of `key`, which may have expired; null if there is none. An implementation whose item is only on
    /// disk throws, has it loaded, and runs the command again: it has changed nothing.
    @Nullable
    Item find(Key key);

    /// Some keys behind `key`, and all that stand between them. Deleted ones may be among them, without an item.
    /// Only the last page is empty.
    ///
    /// @param databases the set of databases whose keys are wanted, see [Key#isIn]
    /// @param rows about how many
    default NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int rows) {
        throw new Aborted("NOTSUPPORTED", "keys cannot be listed here; nothing was done");
    }

    /// Called again and again while a long command runs.
    ///
    /// @throws Aborted when the command has run for too long
    default void checkTime() {}

    /// The protocol that stores these keys, for errors.
    default String protocol() {
        return "raft";
    }

    /// False if the item of a key surely has no pages. Then it can be replaced without being read.
    default boolean mayHavePages(Key key) {
        return true;
    }

    /// Whether a running flush still has to delete this key, which exists. A lookup then deletes it.
    default boolean isFlushed(Key key) {
        return false;
    }

    /// Whether a command may use a key.
    default boolean holds(Key key, Surroundings surroundings) {
        return surroundings.holds(key);
    }

    /// Whether the command is part of a transaction across groups, which has lower limits.
    default boolean isAcrossGroups() {
        return false;
    }

    /// Whether a lookup may remove the expired fields of a hash, which reads pages and can take new page numbers. A
    /// transaction across groups leaves that to the leader, since it would have to fetch each page.
    default boolean mayRemoveFields() {
        return !isAcrossGroups();
    }

    /// The key under which a hidden row is found that is in the same group as `owner`. Each group numbers its
    /// pages, so this matters to a command whose keys are in several groups.
    default Key beside(Key owner, Key hidden) {
        return hidden;
    }
}
