package io.murmur.shard.context;

import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.log.LogSettings;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Safeguards;

/// The settings of a shard.
///
/// @param valueBytesMax the maximum size of a string that is read or written as a whole
/// @param changeBytesMax the maximum number of bytes that one command or transaction may change
/// @param runMillisMax the maximum time that one command or transaction may run
/// @param checkpointMillis the interval at which a quiet shard writes its changed rows to RocksDB
/// @param dirtyBytesMax the highest size of the log at which the rows are flushed. At four times this size, or twice
///     this size of changed rows in the heap, the shard handles no more messages until the checkpoint has ended
/// @param cacheBytes the memory for caching rows, which `RowCache` and RocksDB share
/// @param bufferBytes the memory for RocksDB's write buffers. When half of it is used, the rows are flushed to disk
///     and their log records are released
/// @param copyRate the rate limit for fetching the rows of groups that move to this node
public record ShardSettings(
        RaftSettings raft,
        CallerSettings caller,
        LogSettings log,
        int valueBytesMax,
        long changeBytesMax,
        int runMillisMax,
        int checkpointMillis,
        long dirtyBytesMax,
        long cacheBytes,
        long bufferBytes,
        ByteRate copyRate) {

    /// Returns the part of `cacheBytes` that `RowCache` gets, where a row costs far less than in RocksDB's cache.
    public long rowCacheBytes() {
        return cacheBytes / 4 * 3;
    }

    public Safeguards safeguards() {
        return raft.safeguards();
    }
}
