package io.murmur.backup.migrate.source;

import io.murmur.tool.CommandFailed;
import io.murmur.encoding.rdb.RdbEntry;

/// Keys that can be read more than once.
public interface KeySource {

    /// Takes the entries one by one.
    @FunctionalInterface
    interface Sink {
        void accept(RdbEntry entry) throws CommandFailed, InterruptedException;
    }

    /// Reads all entries.
    void forEach(Sink sink) throws CommandFailed, InterruptedException;
}
