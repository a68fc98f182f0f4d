package io.murmur.storage.rows;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.rocksdb.AbstractImmutableNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/// The format of the table files of [RocksRows], and their block cache.
///
/// Indexes and filters take about three bytes for each row of 1 KiB. They are split into blocks that share the cache
/// with the data, so their memory has a limit. Only their small top level stays outside the cache. So do the whole
/// indexes of [OldTables], which would displace each other.
final class TableFormat {

    static final int FILTER_BITS_PER_KEY = 10;

    /// The index entries between two full keys store only differences, which shrinks the index to a third.
    private static final int INDEX_RESTART_INTERVAL = 16;

    /// The share of the cache from which new data blocks cannot evict indexes and filters. `RowCache` holds the hot
    /// rows anyway.
    private static final double METADATA_CACHE_SHARE = 0.9;

    /// Gives the cache four shards. With RocksDB's default, each shard of a small cache would have less than a MiB.
    private static final int CACHE_SHARD_BITS = 2;

    private static final long READER_CACHE_BYTES = 1 << 20;

    private TableFormat() {}

    /// Opens a file on its own, which verifies all blocks of its index and filter. RocksDB's own verification skips
    /// the latter.
    ///
    /// @param closeLater receives the native objects, which must be closed in reverse order, also after a failure
    static SstFileReader open(Path file, Consumer<AbstractImmutableNativeReference> closeLater)
            throws RocksDBException {
        Cache cache = newCache(READER_CACHE_BYTES);
        BloomFilter filter = newFilter();
        Options options = new Options().setTableFormatConfig(of(cache, filter));
        SstFileReader reader = new SstFileReader(options);
        List.of(cache, filter, options, reader).forEach(closeLater);
        reader.open(file.toString());
        return reader;
    }

    /// Reads every block of a file, and verifies its checksum.
    static void verify(Path file) throws RocksDBException {
        List<AbstractImmutableNativeReference> resources = new ArrayList<>();
        try {
            open(file, resources::add).verifyChecksum();
        } finally {
            resources.reversed().forEach(AbstractImmutableNativeReference::close);
        }
    }

    /// Returns a cache, which the caller must close.
    static Cache newCache(long bytes) {
        return new LRUCache(bytes, CACHE_SHARD_BITS, false, METADATA_CACHE_SHARE);
    }

    /// Returns a filter, which the caller must close.
    static BloomFilter newFilter() {
        return new BloomFilter(FILTER_BITS_PER_KEY);
    }

    static BlockBasedTableConfig of(Cache cache, BloomFilter filter) {
        return new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setFilterPolicy(filter)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL)
                .setCacheIndexAndFilterBlocks(false)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                // Every read checks the filters of all files in level 0.
                .setPinL0FilterAndIndexBlocksInCache(true);
    }
}
