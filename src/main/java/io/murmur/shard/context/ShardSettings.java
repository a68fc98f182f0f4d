package io.murmur.shard.context;

import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Safeguards;
import io.murmur.storage.log.LogSettings;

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
/// @param copyRate the rate limit for fetching the rows of groups from other nodes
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

    /// The cache that the indexes and filters of 25 GiB need, with rows of 1 KiB.
    private static final long INDEX_CACHE_BYTES = 80L << 20;

    /// The part of a small cache that is reserved for rows.
    private static final long RESERVED_ROW_BYTES = 32L << 20;

    /// Several times the commands and Raft entries that are usually in flight to a node.
    private static final long BACKLOG_BYTES_MIN = 32L << 20;

    /// Returns the size of the unhandled messages above which the shard drops new frames.
    public long backlogBytesMax() {
        return Math.max(BACKLOG_BYTES_MIN, 2 * dirtyBytesMax);
    }

    /// Returns the part of `cacheBytes` that `RowCache` gets, where a row costs far less than in RocksDB's cache.
    /// RocksDB gets a quarter, and more of a small cache, because an uncached index costs a second disk read.
    public long rowCacheBytes() {
        long indexBytes = Math.min(INDEX_CACHE_BYTES, (cacheBytes - RESERVED_ROW_BYTES) / 2);
        return Math.min(cacheBytes / 4 * 3, cacheBytes - indexBytes);
    }

    public Safeguards safeguards() {
        return raft.safeguards();
    }
}
