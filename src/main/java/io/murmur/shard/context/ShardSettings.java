package io.murmur.shard.context;

import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.log.LogSettings;
import io.murmur.machine.Safeguards;

/// The settings of a shard.
///
/// @param valueBytesMax the maximum size of a string that is read or written as a whole
/// @param changeBytesMax the maximum number of bytes that one command or transaction may change
/// @param runMillisMax the maximum time that one command or transaction may run
/// @param checkpointMillis the interval at which changed rows are written to RocksDB
/// @param dirtyBytesMax the size of logged changes at which a checkpoint starts immediately. At twice this size, the
///     shard handles no more messages until the checkpoint has ended
/// @param cacheBytes the memory for caching rows, which `RowCache` and RocksDB share
/// @param bufferBytes the memory for RocksDB's write buffers. When half of it is used, the rows are flushed to disk
///     and their log records are released
/// @param copyBytesPerSecond the rate limit for fetching the rows of groups that move to this node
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
        long copyBytesPerSecond) {

    /// Returns the part of `cacheBytes` that `RowCache` gets, where a row costs far less than in RocksDB's cache. It
    /// is at most a quarter of the heap size, because the JVM allows only as much direct memory as heap, and
    /// connections need some.
    public long rowCacheBytes() {
        return Math.min(cacheBytes / 4 * 3, Runtime.getRuntime().maxMemory() / 4);
    }

    public Safeguards safeguards() {
        return raft.safeguards();
    }
}
