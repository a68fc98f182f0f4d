package io.murmur.storage.rows;

import io.murmur.leaderless.repair.scrub.ScrubSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractImmutableNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/// Reads the files of [StoredRows] again and again, a page at a time, so that RocksDB verifies their checksums.
/// Thread-safe.
///
/// It opens the files itself: the database would answer from its cache, and skip rows that newer ones hide.
public final class RowScrub {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long MILLIS_PER_SECOND = 1_000;

    private final ScrubSettings settings;
    private final LongAdder rows = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder flaws = new LongAdder();
    private volatile long finishedNanos = System.nanoTime();

    // The walk through all files.
    private final ArrayDeque<RowFiles.Table> left = new ArrayDeque<>();
    private long entries;
    /// What the walk has not used yet of its time.
    private long millisLeft;
    /// What is open for the current file, the newest first.
    private final ArrayDeque<AbstractImmutableNativeReference> owned = new ArrayDeque<>();
    private @Nullable SstFileReaderIterator current;

    public RowScrub(ScrubSettings settings) {
        this.settings = settings;
    }

    /// Reads the next page, on a thread that may wait for the disk.
    ///
    /// @return milliseconds until the next one is due
    /// @throws UncheckedIOException when a file cannot be read
    public synchronized long readPage(StoredRows stored) {
        if (current == null && left.isEmpty()) {
            left.addAll(stored.tables());
            entries = left.stream().mapToLong(RowFiles.Table::entries).sum();
            millisLeft = settings.everyMillis();
        }
        try {
            while (current == null && !left.isEmpty()) {
                open(left.remove().path());
            }
            long pause = current == null ? 0 : read(current);
            if (current == null && left.isEmpty()) {
                finishedNanos = System.nanoTime();
                return Math.max(pause, millisLeft);
            }
            millisLeft -= pause;
            return pause;
        } catch (RocksDBException failed) {
            closeFile();
            throw new UncheckedIOException(new IOException("rows cannot be read: " + failed.getMessage(), failed));
        }
    }

    private void open(Path file) throws RocksDBException {
        Options options = own(new Options().setTableFormatConfig(new BlockBasedTableConfig().setNoBlockCache(true)));
        SstFileReader reader = own(new SstFileReader(options));
        try {
            reader.open(file.toString());
            current = own(reader.newIterator(own(new ReadOptions().setVerifyChecksums(true))));
            current.seekToFirst();
        } catch (RocksDBException failed) {
            closeFile();
            // A compaction that has replaced the file has verified it, too.
            if (Files.exists(file)) {
                throw failed;
            }
        }
    }

    private <T extends AbstractImmutableNativeReference> T own(T opened) {
        owned.push(opened);
        return opened;
    }

    private long read(SstFileReaderIterator file) throws RocksDBException {
        ByteBuffer none = ByteBuffer.allocateDirect(0);
        long count = 0;
        long length = 0;
        for (; file.isValid() && length < settings.pageBytes(); file.next()) {
            count++;
            length += file.key(none) + file.value(none);
        }
        rows.add(count);
        bytes.add(length);
        file.status();
        if (!file.isValid()) {
            closeFile();
        }
        return Math.max(
                length * MILLIS_PER_SECOND / settings.bytesPerSecond(),
                settings.everyMillis() * count / Math.max(1, entries));
    }

    private void closeFile() {
        current = null;
        owned.forEach(AbstractImmutableNativeReference::close);
        owned.clear();
    }

    /// Ends the walk and closes its file. The next page begins another walk.
    public synchronized void reset() {
        closeFile();
        left.clear();
    }

    /// Counts damage, whoever has come across it.
    public void noteFlaw() {
        flaws.increment();
    }

    public long flaws() {
        return flaws.sum();
    }

    public long rows() {
        return rows.sum();
    }

    public long bytes() {
        return bytes.sum();
    }

    /// Time since the last walk has ended; since the start, if none has.
    public double ageSeconds() {
        return (System.nanoTime() - finishedNanos) / NANOS_PER_SECOND;
    }
}
