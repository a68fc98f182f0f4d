package io.murmur.storage.rocks;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Frees the space of deleted and replaced rows in a RocksDB database. RocksDB itself frees it only when further
/// writes cause compactions.
///
/// [#inspect] measures the dead space with a [SpaceSample], and [#compact] frees it if that is worth the cost. No
/// counter has to survive a restart, because the files themselves are measured.
///
/// | writes since the last inspection | the files are measured |
/// |---|---|
/// | none | once, and then not until the next write |
/// | few | at every third inspection |
/// | many | at every sixth. Space that these writes would soon fill again is left to RocksDB |
///
/// A family that is smaller than those writes is not measured at all.
///
/// Any thread may call [#addWritten]. The other methods block, and belong to one thread.
public final class DeadSpace {

    private static final long DEAD_BYTES_MIN = 4 << 20;

    /// The dead share of a family at which it is compacted. A compaction thus writes at most four bytes for each byte
    /// that it frees. Under constant writes, RocksDB keeps a large family below this share.
    private static final double DEAD_SHARE_MIN = 0.2;

    /// The same share on a full disk.
    private static final double SHORTAGE_SHARE_MIN = 0.03;

    /// The bytes between two inspections up to which writes count as few.
    private static final long FEW_BYTES_MAX = 1 << 20;

    private static final int FEW_WRITES_INSPECTIONS = 3;
    private static final int MANY_WRITES_INSPECTIONS = 6;

    /// The dead bytes must exceed the bytes that are written during this number of inspection intervals.
    private static final int REFILL_INTERVALS = 3;

    private final RocksDB rocks;
    private final List<ColumnFamilyHandle> families;
    private final AtomicLong writtenBytes = new AtomicLong();
    private final Compactions compactions = new Compactions();

    /// The families that are being compacted, each with the sequence number of the last write that must move down.
    private final Map<ColumnFamilyHandle, Long> dueFamilies = new LinkedHashMap<>();

    /// Whether the last measurement is outdated, or has left dead space for later.
    private boolean isMeasurementDue = true;

    private int skippedInspections;

    public DeadSpace(RocksDB rocks, List<ColumnFamilyHandle> families) {
        this.rocks = rocks;
        this.families = List.copyOf(families);
    }

    /// Records a write to the database.
    public void addWritten(long bytes) {
        writtenBytes.addAndGet(bytes);
    }

    /// Records that the files have changed without a write.
    void markChanged() {
        isMeasurementDue = true;
    }

    /// Returns whether little was written since the last inspection.
    public boolean hasFewWrites() {
        return writtenBytes.get() <= FEW_BYTES_MAX;
    }

    /// Decides which families to compact. Must be called at regular intervals.
    ///
    /// @param isShortOfSpace whether the disk is so full that even a little space is worth a compaction
    /// @param hasSpaceFor tests whether the disk has space for a given number of bytes
    public void inspect(boolean isShortOfSpace, LongPredicate hasSpaceFor) throws RocksDBException {
        int inspections = hasFewWrites() ? FEW_WRITES_INSPECTIONS : MANY_WRITES_INSPECTIONS;
        long written = writtenBytes.getAndSet(0);
        isMeasurementDue |= written > 0;
        // A compaction would keep the rows of a snapshot, and hide them in the bottom level from later measurements.
        if (!isShortOfSpace && rocks.getLongProperty("rocksdb.num-snapshots") > 0) {
            return;
        }
        if (!isMeasurementDue || (written > 0 && !isShortOfSpace && ++skippedInspections < inspections)) {
            return;
        }
        skippedInspections = 0;
        isMeasurementDue = false;
        for (ColumnFamilyHandle family : families) {
            List<LiveFileMetaData> files = Compactions.filesOf(rocks, family);
            long bytes = files.stream().mapToLong(LiveFileMetaData::size).sum();
            if (bytes < DEAD_BYTES_MIN || dueFamilies.containsKey(family)) {
                continue;
            }
            double refilledBytes = isShortOfSpace ? 0 : (double) REFILL_INTERVALS * written;
            if (bytes < refilledBytes) {
                // No result could justify a compaction, and a sample costs as much as thousands of writes.
                isMeasurementDue = true;
                continue;
            }
            double share = SpaceSample.deadShare(rocks, family, files);
            if (share < (isShortOfSpace ? SHORTAGE_SHARE_MIN : DEAD_SHARE_MIN) || share * bytes < DEAD_BYTES_MIN) {
                continue;
            }
            boolean isWorthwhile = share * bytes >= refilledBytes;
            if (isWorthwhile && hasSpaceFor.test(rocks.getLongProperty(family, "rocksdb.cur-size-all-mem-tables"))) {
                begin(family);
            } else {
                isMeasurementDue = true;
            }
        }
    }

    private void begin(ColumnFamilyHandle family) throws RocksDBException {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            rocks.flush(flush, family);
        }
        dueFamilies.put(family, rocks.getLatestSequenceNumber());
    }

    /// Runs one compaction for a family that an inspection has chosen.
    ///
    /// @return false if there is nothing to do, or if it cannot be done now
    public boolean compact(LongPredicate hasSpaceFor) throws RocksDBException {
        for (ColumnFamilyHandle family : List.copyOf(dueFamilies.keySet())) {
            // Later writes may stay where they are, so that the work ends even under load.
            long lastWrite = dueFamilies.getOrDefault(family, 0L);
            switch (compactions.moveDown(rocks, family, file -> file.smallestSeqno() <= lastWrite, hasSpaceFor)) {
                case COMPACTED -> {
                    return true;
                }
                case FINISHED -> dueFamilies.remove(family);
                case BLOCKED -> {}
            }
        }
        return false;
    }

    /// Runs one compaction that moves deletions down, however little it frees.
    ///
    /// @return false if there is no deletion to move, or not enough space to move one
    public boolean compactDeletions(ColumnFamilyHandle family, LongPredicate hasSpaceFor) throws RocksDBException {
        return compactions.step(rocks, family, hasSpaceFor);
    }
}
