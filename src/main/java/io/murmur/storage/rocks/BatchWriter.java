package io.murmur.storage.rocks;

import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.log.LogFull;

/// Receives the writes of the committer: the database, or a substitute in tests.
@FunctionalInterface
public interface BatchWriter {

    /// Writes `batch`, in the format of RocksDB's write batch.
    ///
    /// @param sync whether the write must be on the disk when this method returns
    /// @throws StorageFailure when it is unknown what the disk holds now
    /// @throws LogFull if the disk is full. The batch has no effect, and later ones may succeed
    void write(byte[] batch, boolean sync) throws StorageFailure, LogFull;
}
