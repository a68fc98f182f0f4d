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
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/// The scrub of [StoredRows]: reads all table files in repeated passes, one page at a time, so that RocksDB verifies
/// their checksums. Thread-safe.
///
/// The scrub opens the files directly. Reads through the database would be served from the cache, and would skip rows
/// that newer rows hide.
public final class RowScrub {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long MILLIS_PER_SECOND = 1_000;

    private final ScrubSettings settings;
    private final LongAdder rows = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder damageCount = new LongAdder();
    private volatile long finishedNanos = System.nanoTime();

    // The state of the current pass over all files.
    private final ArrayDeque<RowFiles.Table> remainingTables = new ArrayDeque<>();
    private long entriesInPass;
    /// The time that remains of the interval for this pass.
    private long remainingMillis;
    /// The native objects that are open for the current file, newest first.
    private final ArrayDeque<AbstractImmutableNativeReference> nativeResources = new ArrayDeque<>();
    private @Nullable SstFileReaderIterator currentFile;

    public RowScrub(ScrubSettings settings) {
        this.settings = settings;
    }

    /// Reads the next page. Must be called on a thread that may block.
    ///
    /// @return the milliseconds until the next page is due
    /// @throws UncheckedIOException if a file cannot be read
    public synchronized long readPage(StoredRows storedRows) {
        if (currentFile == null && remainingTables.isEmpty()) {
            remainingTables.addAll(storedRows.tables());
            entriesInPass =
                    remainingTables.stream().mapToLong(RowFiles.Table::entries).sum();
            remainingMillis = settings.cycleMillis();
        }
        try {
            while (currentFile == null && !remainingTables.isEmpty()) {
                open(remainingTables.remove().path());
            }
            long pauseMillis = currentFile == null ? 0 : read(currentFile);
            if (currentFile == null && remainingTables.isEmpty()) {
                finishedNanos = System.nanoTime();
                // The pass is complete. Wait for the rest of its interval before the next one.
                return Math.max(pauseMillis, remainingMillis);
            }
            remainingMillis -= pauseMillis;
            return pauseMillis;
        } catch (RocksDBException failure) {
            closeFile();
            throw new UncheckedIOException(new IOException("rows cannot be read: " + failure.getMessage(), failure));
        }
    }

    private void open(Path file) throws RocksDBException {
        try {
            SstFileReader reader = TableFormat.open(file, nativeResources::push);
            currentFile = closeLater(reader.newIterator(closeLater(new ReadOptions().setVerifyChecksums(true))));
            currentFile.seekToFirst();
        } catch (RocksDBException failure) {
            closeFile();
            // A missing file was replaced by a compaction, which has also verified it.
            if (Files.exists(file)) {
                throw failure;
            }
        }
    }

    private <T extends AbstractImmutableNativeReference> T closeLater(T opened) {
        nativeResources.push(opened);
        return opened;
    }

    /// Reads one page of the file, and returns the pause before the next page in milliseconds.
    private long read(SstFileReaderIterator file) throws RocksDBException {
        ByteBuffer emptyBuffer = ByteBuffer.allocateDirect(0);
        long count = 0;
        long length = 0;
        for (; file.isValid() && length < settings.pageBytes(); file.next()) {
            count++;
            // With an empty buffer, these calls return the lengths without copying.
            length += file.key(emptyBuffer) + file.value(emptyBuffer);
        }
        rows.add(count);
        bytes.add(length);
        file.status();
        if (!file.isValid()) {
            closeFile();
        }
        // Stay below the byte rate, and spread the pass evenly over its interval.
        return Math.max(
                length * MILLIS_PER_SECOND / settings.bytesPerSecond(),
                settings.cycleMillis() * count / Math.max(1, entriesInPass));
    }

    private void closeFile() {
        currentFile = null;
        nativeResources.forEach(AbstractImmutableNativeReference::close);
        nativeResources.clear();
    }

    /// Ends the current pass and closes its file. The next page starts a new pass.
    public synchronized void reset() {
        closeFile();
        remainingTables.clear();
    }

    /// Counts one case of damage, whether the scrub or another reader found it.
    public void recordDamage() {
        damageCount.increment();
    }

    public long damageCount() {
        return damageCount.sum();
    }

    public long rows() {
        return rows.sum();
    }

    public long bytes() {
        return bytes.sum();
    }

    /// Returns the time since the last pass ended, or since startup if no pass has ended.
    public double ageSeconds() {
        return (System.nanoTime() - finishedNanos) / NANOS_PER_SECOND;
    }
}
