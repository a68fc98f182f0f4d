package io.murmur.storage.rocks;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.storage.failure.Remedy;
import io.murmur.storage.failure.StorageFailure;
import java.util.zip.CRC32C;

/// Encodes and decodes the value of a journal row: kind, chain number, checksum and content
/// (`src/main/java/io/murmur/storage/FORMATS.md`, "Keys of the database").
public final class JournalRows {

    /// The kind of content that Pekko's serialization encoded. All other kinds are tags of [StorableEvent]s.
    public static final int SERIALIZED = 0;

    private static final int CHAIN_OFFSET = 1;
    private static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;

    private JournalRows() {}

    /// Appends a put of one event, and records where the committer must fill in the chain number (the number of the
    /// write).
    public static void put(WriteOperations operations, ChainOffsets offsets, Event event) {
        byte[] content = event.content();
        operations.beginPut(
                Family.JOURNAL, Keys.event(event.persistenceId(), event.sequence()), HEADER_BYTES + content.length);
        offsets.add(operations.size() + CHAIN_OFFSET);
        CRC32C checksum = new CRC32C();
        checksum.update(event.kind());
        checksum.update(content, 0, content.length);
        // The zero is a placeholder for the chain number, which the checksum therefore does not cover.
        operations.out().u8(event.kind()).i64(0).i32((int) checksum.getValue()).rawShared(content);
    }

    /// One event in a journal.
    public static final class Event {
        private final String persistenceId;
        private final long sequence;
        private final int kind;
        private final byte[] content;

        public Event(String persistenceId, long sequence, int kind, byte[] content) {
            this.persistenceId = persistenceId;
            this.sequence = sequence;
            this.kind = kind;
            this.content = content;
        }

        public String persistenceId() {
            return persistenceId;
        }

        public long sequence() {
            return sequence;
        }

        public int kind() {
            return kind;
        }

        public byte[] content() {
            return content;
        }
    }

    /// Decodes a journal row.
    ///
    /// @throws StorageFailure if the row is too short or its checksum is wrong
    public static Event read(String persistenceId, long sequence, byte[] row) throws StorageFailure {
        if (row.length < HEADER_BYTES) {
            throw new StorageFailure("record " + sequence + " of journal " + persistenceId + " is too short");
        }
        BytesReader in = new BytesReader(row);
        int kind = in.u8();
        in.skip(Long.BYTES);
        int expectedChecksum = in.i32();
        byte[] content = in.raw(in.remaining());
        CRC32C checksum = new CRC32C();
        checksum.update(kind);
        checksum.update(content, 0, content.length);
        if ((int) checksum.getValue() != expectedChecksum) {
            throw new StorageFailure("the checksum of record " + sequence + " of journal " + persistenceId
                    + " does not match: the data directory is damaged; " + Remedy.REFILL_OR_RESTORE);
        }
        return new Event(persistenceId, sequence, kind, content);
    }

    /// Encodes the value of the row that stores the highest sequence number of a journal.
    public static byte[] encodeHighestSequence(long sequence) {
        return new BytesWriter(8).i64(sequence).toByteArray();
    }
}
