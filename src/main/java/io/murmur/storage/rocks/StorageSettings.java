package io.murmur.storage.rocks;

/// Resource limits of a data directory.
///
/// @param cacheBytes native memory for objects, blocks, indexes, filters and memtables together
/// @param memtableBytes the part of it that memtables may use
/// @param logBytesMax size of the write-ahead log at which memtables are flushed
/// @param reserveBytes free disk space below which writes are refused
/// @param queueMax maximum number of requests that wait for the committer
/// @param tablesMax maximum number of table files kept open
public record StorageSettings(
        long cacheBytes, long memtableBytes, long logBytesMax, long reserveBytes, int queueMax, int tablesMax) {

    private static final long MIB = 1L << 20;
    private static final int TABLES_MAX = 512;
    private static final long SMALL_OBJECT_CACHE_BYTES_MAX = 128 * MIB;
    /// The [ObjectCache] is allocated and cleared at once, which delays the first write.
    private static final long OBJECT_CACHE_BYTES_MAX = 1024 * MIB;

    public static final StorageSettings DEFAULT = new StorageSettings(64 * MIB, 32 * MIB, 160 * MIB, 256 * MIB, 65_536);

    /// Creates settings with the default limit of open table files.
    public StorageSettings(long cacheBytes, long memtableBytes, long logBytesMax, long reserveBytes, int queueMax) {
        this(cacheBytes, memtableBytes, logBytesMax, reserveBytes, queueMax, TABLES_MAX);
    }

    /// Returns the part of the cache that the [ObjectCache] gets. It is most of a small cache, but only a third of a
    /// large one, because large objects need the block cache.
    long objectCacheBytes() {
        long readBytes = cacheBytes - memtableBytes;
        long bytesMax = Math.clamp(readBytes / 3, SMALL_OBJECT_CACHE_BYTES_MAX, OBJECT_CACHE_BYTES_MAX);
        return Math.clamp(readBytes / 4 * 3, 0, bytesMax);
    }
}
