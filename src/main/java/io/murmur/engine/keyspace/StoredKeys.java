package io.murmur.engine.keyspace;

import io.murmur.core.machine.Key;
import org.jspecify.annotations.Nullable;

/// The keys as they are before a command.
@FunctionalInterface
public interface StoredKeys {

    /// The item of `key`, which may have expired; null if there is none. An implementation whose item is only on disk
    /// throws, has it loaded, and runs the command again: it has changed nothing.
    @Nullable
    Item find(Key key);

    /// False if [HiddenKeys#LAST_PAGE] is surely not there. Then a key can be replaced without a look at it.
    default boolean mayHavePages() {
        return true;
    }
}
