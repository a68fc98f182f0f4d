package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.ChainOffsets;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.JournalRows;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.Rows;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.rocks.WriteRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// Stores the event journals of Pekko's persistent actors in a data directory. Thread-safe.
///
/// The highest sequence number of a persistence id is normally that of its last event. Deleting events also stores
/// the number in a row of its own, in the same write, so that it survives. Reads wait for all writes queued before
/// them, and for a checkpoint that moves them from the log to RocksDB.
public final class JournalStore {

    /// The kind of a record that was encoded by Pekko's serialization.
    public static final int SERIALIZED = JournalRows.SERIALIZED;

    private final DataDirectory dataDirectory;

    public JournalStore(DataDirectory dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    /// Begins an atomic append.
    public Append append(String persistenceId) {
        return new Append(persistenceId);
    }

    /// A set of events that is written atomically, together with the rows that the events change.
    public final class Append {
        private final String persistenceId;
        private final WriteOperations operations = new WriteOperations(128);
        /// The positions in `operations` at which the committer fills in chain numbers.
        private final ChainOffsets chainOffsets = new ChainOffsets();
        private final RowWriter rows = new RowWriter(operations);
        private final List<StorableEvent> events = new ArrayList<>(1);
        private boolean requiresSync;
        private long lastSequence;

        private Append(String persistenceId) {
            this.persistenceId = persistenceId;
        }

        /// Adds an event that provides its own bytes and rows.
        public void add(long sequence, StorableEvent event) {
            add(sequence, event.recordTag(), event.record());
            event.writeRows(rows);
            events.add(event);
            requiresSync |= event.requiresSync();
        }

        /// Adds an event that Pekko serialized.
        public void add(long sequence, byte[] serialized) {
            add(sequence, SERIALIZED, serialized);
            requiresSync = true;
        }

        private void add(long sequence, int kind, byte[] content) {
            lastSequence = sequence;
            JournalRows.put(operations, chainOffsets, new JournalRows.Event(persistenceId, sequence, kind, content));
        }

        /// Submits the write to the committer. Returns a completed future if there are no events.
        public CompletableFuture<Void> submit() {
            return submit(dataDirectory::submit);
        }

        /// Like [#submit()], but may block, see [Committer#writeIfIdle].
        public CompletableFuture<Void> writeIfIdle() {
            return submit(dataDirectory::writeIfIdle);
        }

        private CompletableFuture<Void> submit(Function<WriteRequest, CompletableFuture<Void>> committer) {
            if (operations.count() == 0) {
                return CompletableFuture.completedFuture(null);
            }
            return committer
                    .apply(WriteRequest.of(operations, chainOffsets, requiresSync)
                            .withOnWriteBegins(this::notifyWriteBegins))
                    .thenRun(() -> dataDirectory.writtenSequences().put(persistenceId, lastSequence));
        }

        private void notifyWriteBegins(long nanos) {
            for (StorableEvent event : events) {
                event.onWriteBegins(nanos);
            }
        }
    }

    /// The events to replay.
    ///
    /// @param from first sequence number
    /// @param to last sequence number
    /// @param max maximum number of events
    public record Range(long from, long to, long max) {}

    /// An event read from the journal.
    public static final class Recovered {
        private final long sequence;
        private final JournalRows.Event event;

        private Recovered(long sequence, JournalRows.Event event) {
            this.sequence = sequence;
            this.event = event;
        }

        public long sequence() {
            return sequence;
        }

        /// Returns [#SERIALIZED] or a [StorableEvent#recordTag].
        public int kind() {
            return event.kind();
        }

        public byte[] content() {
            return event.content();
        }
    }

    /// Passes the events of `range` to `replay` in order, on another thread.
    public CompletableFuture<Void> replay(String persistenceId, Range range, Consumer<Recovered> replay) {
        return dataDirectory.readAfterQueuedWrites(() -> replayBlocking(persistenceId, range, replay));
    }

    private void replayBlocking(String persistenceId, Range range, Consumer<Recovered> replay) throws StorageFailure {
        // The bound is exclusive, so cap it to avoid an overflow.
        byte[] endKey = Keys.afterEvent(persistenceId, Math.min(range.to(), Long.MAX_VALUE - 1));
        long count = 0;
        try (Rows rows = dataDirectory.database().rows(Family.JOURNAL)) {
            rows.seek(Keys.event(persistenceId, Math.max(range.from(), 0)));
            while (rows.isValid() && count < range.max() && Arrays.compareUnsigned(rows.key(), endKey) < 0) {
                long sequence = Keys.sequenceOf(rows.key());
                replay.accept(new Recovered(sequence, JournalRows.read(persistenceId, sequence, rows.value())));
                count++;
                rows.next();
            }
            rows.checkStatus();
        }
    }

    /// Returns the highest sequence number ever written, or 0 if there is none.
    public CompletableFuture<Long> highestSequence(String persistenceId) {
        long[] highest = new long[1];
        return dataDirectory
                .readAfterQueuedWrites(() -> highest[0] = readHighestSequence(persistenceId))
                .thenApply(_ -> highest[0]);
    }

    private long readHighestSequence(String persistenceId) throws StorageFailure {
        byte[] row = dataDirectory.database().get(Family.JOURNAL, Keys.highestSequence(persistenceId));
        long highestAtDeletion = row == null ? 0 : new BytesReader(row).i64();
        byte[] firstKey = Keys.event(persistenceId, 0);
        try (Rows rows = dataDirectory.database().rows(Family.JOURNAL)) {
            rows.seekForPrev(Keys.event(persistenceId, Long.MAX_VALUE));
            // If this journal has no events, the cursor is on a row that belongs to something else.
            boolean hasEvent = rows.isValid() && Arrays.compareUnsigned(rows.key(), firstKey) >= 0;
            rows.checkStatus();
            return hasEvent ? Math.max(highestAtDeletion, Keys.sequenceOf(rows.key())) : highestAtDeletion;
        }
    }

    /// Returns an estimate of the stored size of all journals.
    public long estimatedBytes() {
        return dataDirectory.database().estimatedBytes(Family.JOURNAL);
    }

    /// Deletes the events up to `toSequence`, inclusive.
    public CompletableFuture<Void> deleteTo(String persistenceId, long toSequence) {
        // Reading the journal would need a checkpoint.
        long written = dataDirectory.writtenSequences().getOrDefault(persistenceId, 0L);
        return (written > 0 && toSequence <= written
                        ? CompletableFuture.completedFuture(written)
                        : highestSequence(persistenceId))
                .thenCompose(highest -> {
                    if (highest == 0) {
                        return CompletableFuture.completedFuture(null);
                    }
                    WriteOperations operations = new WriteOperations(128);
                    // RocksDB does not count deleted ranges in a memtable. This delete makes `Database.reclaim` flush
                    // it.
                    operations.delete(Family.JOURNAL, Keys.event(persistenceId, 0));
                    operations.deleteRange(
                            Family.JOURNAL,
                            Keys.event(persistenceId, 0),
                            Keys.afterEvent(persistenceId, Math.min(toSequence, highest)));
                    operations.put(
                            Family.JOURNAL,
                            Keys.highestSequence(persistenceId),
                            JournalRows.encodeHighestSequence(highest));
                    return dataDirectory.submit(WriteRequest.of(operations, ChainOffsets.NONE, true));
                });
    }
}
