package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.storage.failure.Remedy;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.ChainOffsets;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.Rows;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.rocks.WriteRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Stores the snapshots of persistent actors in a data directory. Each snapshot is one row with a checksum.
/// Thread-safe.
public final class SnapshotStore {

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final long NONE = -1;

    private final DataDirectory dataDirectory;

    public SnapshotStore(DataDirectory dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    /// The sequence number of the last event that a snapshot includes, and the wall-clock time at which it was taken.
    public record Metadata(long sequence, long millis) {}

    /// The serialized content of a snapshot, with its sequence number and time.
    public static final class StoredSnapshot {
        private final Metadata metadata;
        private final byte[] content;

        public StoredSnapshot(Metadata metadata, byte[] content) {
            this.metadata = metadata;
            this.content = content;
        }

        public Metadata metadata() {
            return metadata;
        }

        public byte[] content() {
            return content;
        }
    }

    /// A selection of snapshots. All bounds are inclusive.
    public record Bounds(long fromSequence, long toSequence, long fromMillis, long toMillis) {
        boolean contains(Metadata metadata) {
            return metadata.sequence() >= fromSequence
                    && metadata.sequence() <= toSequence
                    && metadata.millis() >= fromMillis
                    && metadata.millis() <= toMillis;
        }
    }

    /// Stores a snapshot durably. Its row consists of the time (8 bytes), the CRC32C of the content (4 bytes), and
    /// the content.
    public CompletableFuture<Void> save(String persistenceId, StoredSnapshot snapshot) {
        byte[] content = snapshot.content();
        byte[] row = new BytesWriter(HEADER_BYTES + content.length)
                .i64(snapshot.metadata().millis())
                .i32(checksum(content))
                .raw(content)
                .toByteArray();
        WriteOperations operations = new WriteOperations(row.length + 64);
        operations.put(
                Family.SNAPSHOTS,
                Keys.snapshot(persistenceId, snapshot.metadata().sequence()),
                row);
        return dataDirectory.submit(WriteRequest.of(operations, ChainOffsets.NONE, true));
    }

    /// Returns the newest intact snapshot within the bounds, or empty if there is none.
    ///
    /// A damaged snapshot is skipped if the journal still holds every event after the older snapshot that is used
    /// instead. Otherwise the future fails with a [StorageFailure], because a replay with a gap would produce a
    /// wrong state.
    public CompletableFuture<Optional<StoredSnapshot>> newest(String persistenceId, Bounds bounds) {
        List<StoredSnapshot> found = new ArrayList<>(1);
        return dataDirectory
                .readAfterQueuedWrites(() -> {
                    StoredSnapshot newest = readNewest(persistenceId, bounds);
                    if (newest != null) {
                        found.add(newest);
                    }
                })
                .thenApply(_ -> found.stream().findFirst());
    }

    private @Nullable StoredSnapshot readNewest(String persistenceId, Bounds bounds) throws StorageFailure {
        byte[] firstKey = Keys.snapshot(persistenceId, 0);
        long damagedSequence = NONE;
        try (Rows rows = dataDirectory.database().rows(Family.SNAPSHOTS)) {
            rows.seekForPrev(Keys.snapshot(persistenceId, bounds.toSequence()));
            for (; rows.isValid() && Arrays.compareUnsigned(rows.key(), firstKey) >= 0; rows.prev()) {
                long sequence = Keys.sequenceOf(rows.key());
                if (sequence < bounds.fromSequence()) {
                    break;
                }
                StoredSnapshot stored = decode(sequence, rows.value());
                if (stored == null) {
                    damagedSequence = Math.max(damagedSequence, sequence);
                } else if (bounds.contains(stored.metadata())) {
                    requireEvents(persistenceId, sequence, damagedSequence);
                    return stored;
                }
            }
            rows.checkStatus();
        }
        // There is no usable snapshot, so the actor has to replay its journal from the first event.
        requireEvents(persistenceId, 0, damagedSequence);
        return null;
    }

    /// Checks that the journal still has the events after sequence number `upTo`. The check is needed only if a
    /// damaged snapshot was skipped.
    ///
    /// @param damagedSequence the sequence number of the newest skipped snapshot, or [#NONE]
    private void requireEvents(String persistenceId, long upTo, long damagedSequence) throws StorageFailure {
        if (damagedSequence == NONE) {
            return;
        }
        byte[] nextEventKey = Keys.event(persistenceId, upTo + 1);
        try (Rows rows = dataDirectory.database().rows(Family.JOURNAL)) {
            rows.seek(nextEventKey);
            boolean exists = rows.isValid() && Arrays.equals(rows.key(), nextEventKey);
            rows.checkStatus();
            if (!exists) {
                throw new StorageFailure("snapshot " + damagedSequence + " of " + persistenceId
                        + " is damaged, and the journal no longer holds the events after " + upTo
                        + ": " + Remedy.REFILL_OR_RESTORE);
            }
        }
    }

    /// Returns whether the checksum of a snapshot row is correct.
    static boolean isIntact(byte[] row) {
        return decode(0, row) != null;
    }

    /// Decodes a snapshot row. Returns null if the row is damaged.
    private static @Nullable StoredSnapshot decode(long sequence, byte[] row) {
        if (row.length < HEADER_BYTES) {
            return null;
        }
        BytesReader in = new BytesReader(row);
        long millis = in.i64();
        int expectedChecksum = in.i32();
        byte[] content = in.raw(in.remaining());
        return checksum(content) == expectedChecksum
                ? new StoredSnapshot(new Metadata(sequence, millis), content)
                : null;
    }

    private static int checksum(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content, 0, content.length);
        return (int) checksum.getValue();
    }

    /// Deletes the snapshots within the bounds.
    public CompletableFuture<Void> delete(String persistenceId, Bounds bounds) {
        WriteOperations operations = new WriteOperations(256);
        if (bounds.fromMillis() <= 0 && bounds.toMillis() == Long.MAX_VALUE && bounds.toSequence() < Long.MAX_VALUE) {
            // The times do not matter, so this needs no read, and therefore no checkpoint.
            long from = Math.max(0, bounds.fromSequence());
            if (from <= bounds.toSequence()) {
                // RocksDB does not count deleted ranges in a memtable. This delete makes `Database.reclaim` flush it.
                operations.delete(Family.SNAPSHOTS, Keys.snapshot(persistenceId, from));
                operations.deleteRange(
                        Family.SNAPSHOTS,
                        Keys.snapshot(persistenceId, from),
                        Keys.snapshot(persistenceId, bounds.toSequence() + 1));
            }
            return dataDirectory.submit(WriteRequest.of(operations, ChainOffsets.NONE, true));
        }
        return dataDirectory
                .readAfterQueuedWrites(() -> collectDeletions(persistenceId, bounds, operations))
                .thenCompose(_ -> dataDirectory.submit(WriteRequest.of(operations, ChainOffsets.NONE, true)));
    }

    /// Adds a deletion to `operations` for each snapshot within the bounds.
    private void collectDeletions(String persistenceId, Bounds bounds, WriteOperations operations)
            throws StorageFailure {
        byte[] upTo = Keys.snapshot(persistenceId, Long.MAX_VALUE);
        try (Rows rows = dataDirectory.database().rows(Family.SNAPSHOTS)) {
            rows.seek(Keys.snapshot(persistenceId, Math.max(0, bounds.fromSequence())));
            for (; rows.isValid() && Arrays.compareUnsigned(rows.key(), upTo) <= 0; rows.next()) {
                long sequence = Keys.sequenceOf(rows.key());
                byte[] row = rows.value();
                // A row that is too short to contain a time is selected by its sequence number alone.
                long millis = row.length < Long.BYTES ? bounds.fromMillis() : new BytesReader(row).i64();
                if (bounds.contains(new Metadata(sequence, millis))) {
                    operations.delete(Family.SNAPSHOTS, rows.key());
                }
            }
            rows.checkStatus();
        }
    }
}
