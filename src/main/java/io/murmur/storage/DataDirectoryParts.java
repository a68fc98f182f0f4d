package io.murmur.storage;

import io.murmur.storage.rocks.Database;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// The parts of an opened data directory.
///
/// @param chain chain number of the last write in the database
/// @param rebuilding whether data may be missing after an accepted loss
record DataDirectoryParts(
        Path path,
        FileChannel lock,
        DurableFile identityFile,
        Identity identity,
        Database database,

        long chain,
        boolean rebuilding) {}
