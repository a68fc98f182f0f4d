package io.murmur.storage.tables;

import io.murmur.machine.Safeguards;
import io.murmur.storage.log.Log;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.rocks.StorageSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [Log] of the leaderless database, whose records hold the batches of the committer
/// (`src/main/java/io/murmur/storage/FORMATS.md`, "Batches in the log"). Not thread-safe.
///
/// A batch that is longer than a segment takes several records. It counts only if all of them are there.
final class BatchLog implements AutoCloseable {
    static final String DIRECTORY = "journal";

    /// The name of a log while it is deleted. Half a log would look damaged.
    private static final String DISCARDED = "journal.old";

    /// The chain number of the batch, its length, and the offset of the part that the record holds.
    private static final int HEADER_BYTES = Long.BYTES + 2 * Integer.BYTES;

    private static final int PAGE_BYTES = 4096;
    private static final int SPARE_SEGMENTS = 2;
    private static final int BUFFER_BYTES = 256 << 10;

    private final Log log;
    private final ExecutorService segmentCreator;
    private final Outcome outcome;

    /// The record that is being written. Its size keeps records short, so that they fill the segments well.
    private final ByteBuffer record;

    private long lastWholeRecord;
    private long bytes;

    /// What the log has reported.
    private static final class Outcome implements Log.Listener {
        private long syncedRecord;
        private volatile @Nullable IOException failure;

        @Override
        public void synced(long number) {
            syncedRecord = number;
        }

        @Override
        public void failed(IOException cause) {
            failure = cause;
        }
    }

    private BatchLog(Log log, ExecutorService segmentCreator, Outcome outcome) {
        this.log = log;
        this.segmentCreator = segmentCreator;
        this.outcome = outcome;
        this.record = ByteBuffer.allocate(Math.min(BUFFER_BYTES, log.recordBytesMax()));
    }

    /// Returns the disk space that a new log needs.
    static long initialBytes(StorageSettings settings) {
        return (1 + SPARE_SEGMENTS) * segmentBytes(settings);
    }

    /// Returns the size of a segment. Each segment keeps a file open, so the size is chosen such that two
    /// generations need at most about 40 segments.
    private static long segmentBytes(StorageSettings settings) {
        return Math.clamp(settings.checkpointLogBytes() / 18 / PAGE_BYTES * PAGE_BYTES, 64 << 10, 16 << 20);
    }

    /// Creates a log with one empty record, so that a [LogMark] can require that the log contains this record.
    static BatchLog create(Path databaseDirectory, StorageSettings settings, LongPredicate hasSpaceFor)
            throws IOException {
        ExecutorService creator = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("murmur-journal-files").daemon(true).factory());
        long segmentBytes = segmentBytes(settings);
        int reusable = (int) (settings.checkpointLogBytes() / segmentBytes) + 1;
        var logSettings = new LogSettings(segmentBytes, SPARE_SEGMENTS, reusable, hasSpaceFor, creator, Safeguards.ALL);
        Outcome outcome = new Outcome();
        try {
            Log log = Log.open(databaseDirectory.resolve(DIRECTORY), logSettings, 0, (_, _) -> {}, outcome);
            BatchLog batches = new BatchLog(log, creator, outcome);
            batches.lastWholeRecord = log.append(ByteBuffer.allocate(0));
            batches.sync();
            return batches;
        } catch (IOException failure) {
            creator.shutdown();
            throw failure;
        }
    }

    /// Deletes the log of a database, if there is one. It must be closed, and the [LogMark] must not demand it.
    static void discard(Path databaseDirectory) throws IOException {
        Path discarded = databaseDirectory.resolve(DISCARDED);
        deleteFiles(discarded);
        if (Files.exists(databaseDirectory.resolve(DIRECTORY))) {
            Files.move(databaseDirectory.resolve(DIRECTORY), discarded, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel directory = FileChannel.open(databaseDirectory, StandardOpenOption.READ)) {
                directory.force(true);
            }
            deleteFiles(discarded);
        }
    }

    private static void deleteFiles(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    /// Appends a batch, which is durable after the next [#sync].
    ///
    /// @throws LogFull if the disk is full. The batch then does not count, and the log stays usable
    void append(byte[] batch, long chain) throws IOException {
        for (int offset = 0; offset < batch.length; ) {
            int length = Math.min(batch.length - offset, record.capacity() - HEADER_BYTES);
            record.clear().putLong(chain).putInt(batch.length).putInt(offset);
            record.put(batch, offset, length).flip();
            log.append(record);
            bytes += Math.ceilDiv(length, PAGE_BYTES) * (long) PAGE_BYTES;
            offset += length;
        }
        lastWholeRecord = log.lastRecord();
    }

    /// Makes all records durable.
    void sync() throws IOException {
        if (outcome.syncedRecord < log.lastRecord()) {
            log.sync();
        }
        IOException failure = outcome.failure;
        if (failure != null) {
            throw failure;
        }
    }

    /// Returns the last record of the last batch.
    long lastRecord() {
        return lastWholeRecord;
    }

    /// Returns roughly how much space all records so far have taken.
    long bytes() {
        return bytes;
    }

    /// Declares that the records up to `lastRecord` are not needed any more.
    void release(long lastRecord) {
        log.release(lastRecord + 1);
    }

    /// Gives the space of released segments back to the file system.
    void shrink() {
        log.deleteReusableSegments();
    }

    @Override
    public void close() throws IOException {
        try {
            log.close();
        } finally {
            segmentCreator.shutdown();
        }
    }

    /// Joins records into batches, and passes on those that follow a given batch without a gap.
    static final class Reader implements Log.Reader {
        private final Consumer<byte[]> batches;
        private long chain;
        private long lastRecord;
        private byte[] batch = {};
        private int filled;
        private boolean hasGap;

        /// @param chain the number of the last batch that is not needed
        Reader(long chain, Consumer<byte[]> batches) {
            this.chain = chain;
            this.batches = batches;
        }

        @Override
        public void record(long number, ByteBuffer bytes) {
            long recordChain = bytes.hasRemaining() ? bytes.getLong() : 0;
            if (hasGap || recordChain <= chain) {
                return;
            }
            int length = bytes.getInt();
            int offset = bytes.getInt();
            if (offset == 0) {
                // This also drops the beginning of a batch that the disk had no space for.
                batch = new byte[length];
                filled = 0;
            }
            hasGap = recordChain != chain + 1 || offset != filled;
            if (!hasGap) {
                filled += bytes.remaining();
                bytes.get(batch, offset, bytes.remaining());
            }
            if (!hasGap && filled == length) {
                chain++;
                lastRecord = number;
                filled = 0;
                batches.accept(batch);
            }
        }

        /// Returns the number of the last batch that was passed on.
        long chain() {
            return chain;
        }

        /// Returns the last record of that batch, or 0 if there was none.
        long lastRecord() {
            return lastRecord;
        }

        /// Returns whether the log has later batches, but lacks the next one.
        boolean hasGap() {
            return hasGap;
        }
    }
}
