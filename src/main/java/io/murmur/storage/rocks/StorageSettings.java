package io.murmur.storage.rocks;

/// Resource limits of a data directory.
///
/// @param cacheBytes native memory for objects, blocks, indexes, filters and memtables together
/// @param memtableBytes the part of it for changes that are not in table files yet
/// @param logBytesMax maximum size of a write-ahead log
/// @param reserveBytes free disk space below which writes are refused
/// @param queueMax maximum number of requests that wait for the committer
/// @param tablesMax maximum number of table files kept open
public record StorageSettings(
        long cacheBytes, long memtableBytes, long logBytesMax, long reserveBytes, int queueMax, int tablesMax) {

    private static final long MIB = 1L << 20;
    private static final int TABLES_MAX = 512;

    /// Limits the time of a start after a crash.
    public static final long CHECKPOINT_BYTES_MAX = 64 * MIB;

    private static final long SMALL_OBJECT_CACHE_BYTES_MAX = 128 * MIB;

    private static final long OBJECT_CACHE_BYTES_MAX = 1024 * MIB;

    public static final StorageSettings DEFAULT = new StorageSettings(64 * MIB, 32 * MIB, 160 * MIB, 256 * MIB, 65_536);

    /// Creates settings with the default limit of open table files.
    public StorageSettings(long cacheBytes, long memtableBytes, long logBytesMax, long reserveBytes, int queueMax) {
        this(cacheBytes, memtableBytes, logBytesMax, reserveBytes, queueMax, TABLES_MAX);
    }

    /// Returns the size of the changes at which a checkpoint begins.
    public long checkpointBytes() {
        return Math.min(Math.min(memtableBytes, rowCacheBytes() / 8 * 5), CHECKPOINT_BYTES_MAX);
    }

    /// Returns the size of the base level of objects. Four checkpoints start a compaction, which merges them with
    /// that level. A level of their size saves a quarter of all compaction, but both together must fit into the
    /// reserve.
    long baseLevelBytes() {
        return Math.min(4 * checkpointBytes(), reserveBytes - 4 * checkpointBytes());
    }

    /// Returns the growth of the log at which a checkpoint begins. Each record takes at least a page.
    public long checkpointLogBytes() {
        return Math.min(logBytesMax / 2, 3 * checkpointBytes());
    }

    /// Returns the part of the cache for changes that wait for a checkpoint, and for small objects. It is most of a
    /// small cache, but only a third of a large one, because large objects need the block cache.
    public long rowCacheBytes() {
        long objectBytes =
                Math.clamp((cacheBytes - memtableBytes) / 3, SMALL_OBJECT_CACHE_BYTES_MAX, OBJECT_CACHE_BYTES_MAX);
        return Math.min(cacheBytes / 4 * 3, objectBytes + Math.min(memtableBytes, 2 * CHECKPOINT_BYTES_MAX));
    }
}
