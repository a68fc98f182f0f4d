package io.murmur.backup.migrate.source;

import io.murmur.encoding.rdb.RdbEntry;
import io.murmur.tool.CommandFailed;

/// A source of keys for an import, such as an RDB file or a scan of a server. It can be read more than once.
public interface KeySource {

    /// Receives the entries one at a time.
    @FunctionalInterface
    interface Sink {
        void accept(RdbEntry entry) throws CommandFailed, InterruptedException;
    }

    /// Reads all entries from the beginning, and passes each to `sink`.
    void forEach(Sink sink) throws CommandFailed, InterruptedException;
}
