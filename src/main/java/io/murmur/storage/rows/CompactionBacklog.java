package io.murmur.storage.rows;

import java.util.List;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// How far the compactions of [RocksRows] lag behind, and how much that must slow down the writes.
///
/// RocksDB's own limit counts only the files of level 0. It merges those into larger ones, so the level can grow by
/// gigabytes, all of which one compaction must then copy. A large backlog makes compactions cheaper per byte, so it is
/// allowed until it endangers one of three resources. Each component is the share of its allowance that is in use.
///
/// @param files the files of level 0, which every read must check. A few more make RocksDB stop all writes
/// @param disk the bytes above the last level, which a compaction may have to copy at once
/// @param memory the filters of level 0, which must stay in the block cache
record CompactionBacklog(double files, double disk, double memory) {

    /// The allowance for the files of level 0.
    static final int FILES_MAX = 48;

    /// Without a backlog, the upper levels have up to a ninth of the size of the last one.
    private static final int UPPER_LEVELS_DIVISOR = 8;

    /// The backlog may have the size of the free disk space divided by this number.
    private static final int FREE_SPACE_DIVISOR = 2;

    // Between half of an allowance and all of it, the rate of writes falls from 125 MB/s to 1 MB/s.
    private static final double SLOWDOWN_SHARE = 0.5;
    private static final double NANOS_PER_BYTE_MIN = 8;
    private static final double NANOS_PER_BYTE_MAX = 1_000;

    /// Measures the backlog.
    ///
    /// @param freeBytes the free space of the disk
    /// @param normalBytes the size that level 0 and the base level reach without a backlog
    static CompactionBacklog of(RocksDB rocks, long freeBytes, long normalBytes) throws RocksDBException {
        if (rocks.getLongProperty("rocksdb.estimate-pending-compaction-bytes") == 0) {
            // No compaction would end a slowdown.
            return new CompactionBacklog(0, 0, 0);
        }
        List<LiveFileMetaData> tables = rocks.getLiveFilesMetaData();
        int lastLevel = rocks.numberLevels() - 1;
        long excessBytes = -normalBytes;
        for (LiveFileMetaData table : tables) {
            excessBytes += table.level() == lastLevel ? -table.size() / UPPER_LEVELS_DIVISOR : table.size();
        }
        List<LiveFileMetaData> level0 =
                tables.stream().filter(table -> table.level() == 0).toList();
        double filterBits =
                level0.stream().mapToDouble(LiveFileMetaData::numEntries).sum() * TableFormat.FILTER_BITS_PER_KEY;
        return new CompactionBacklog(
                (double) level0.size() / FILES_MAX,
                (double) excessBytes * FREE_SPACE_DIVISOR / Math.max(1, freeBytes),
                filterBits / Byte.SIZE / Math.max(1, rocks.getLongProperty("rocksdb.block-cache-capacity")));
    }

    /// Returns the time that a written byte must take, or 0 if writes may run at full speed. It rises exponentially,
    /// so the writes settle at the rate that the compactions sustain, whatever the disk.
    long nanosPerByte() {
        double share = Math.min(1, Math.max(files, Math.max(disk, memory)));
        double severity = (share - SLOWDOWN_SHARE) / (1 - SLOWDOWN_SHARE);
        return severity < 0
                ? 0
                : Math.round(NANOS_PER_BYTE_MIN * Math.pow(NANOS_PER_BYTE_MAX / NANOS_PER_BYTE_MIN, severity));
    }

    /// Names what the node lacks most, for the log.
    String remedy() {
        if (files >= Math.max(disk, memory)) {
            return "a faster disk or more cores";
        }
        return disk >= memory ? "more free disk space" : "more memory (murmur.node.memory)";
    }
}
