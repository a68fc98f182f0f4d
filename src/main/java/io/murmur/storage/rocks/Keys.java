package io.murmur.storage.rocks;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.rows.LocalRow;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Builds and parses the RocksDB keys of all rows (`src/main/java/io/murmur/storage/FORMATS.md`, "Keys of the
/// database").
public final class Keys {

    /// The length of the partition and the hash, which precede the user's key in object and index rows.
    public static final int PREFIX_BYTES = 10;

    /// Is added to the partition in a [#local] key. It is above all partitions.
    public static final int LOCAL_PARTITIONS = 0x4000;

    private static final int KIND_EVENT = 1;
    private static final int KIND_HIGHEST = 0;

    private Keys() {}

    /// Returns the key of the row with the last chain numbers.
    public static byte[] chain() {
        return new byte[] {'c', 'h', 'a', 'i', 'n'};
    }

    /// Returns the key of the row with the format version of the database.
    public static byte[] format() {
        return new byte[] {'f', 'o', 'r', 'm', 'a', 't'};
    }

    /// Returns the key of the row that says what the log must contain.
    public static byte[] logMark() {
        return new byte[] {'l', 'o', 'g'};
    }

    /// Returns the key of a record of the row journal, which only older releases write.
    public static byte[] rowRecord(long number) {
        return new BytesWriter(12)
                .raw(new byte[] {'r', 'o', 'w', 's'})
                .i64(number)
                .toByteArray();
    }

    /// Returns the partition in the key of an object, index or dot row that starts at `offset`.
    public static int partitionAt(byte[] bytes, int offset) {
        return (bytes[offset] & 0xFF) << 8 | (bytes[offset + 1] & 0xFF);
    }

    /// Returns the first key after the event `sequence`, for use as the exclusive end of a range.
    public static byte[] afterEvent(String persistenceId, long sequence) {
        return journalPrefix(persistenceId, KIND_EVENT).i64(sequence + 1).toByteArray();
    }

    /// Returns the key of an object or index row: partition (2 bytes), hash (8 bytes), user's key. The keys of a
    /// partition are therefore sorted by hash.
    public static byte[] object(int partition, Key key) {
        return ByteBuffer.allocate(PREFIX_BYTES + key.length())
                .putShort((short) partition)
                .putLong(key.hash())
                .put(key.bytes())
                .array();
    }

    /// Returns the smallest object or index key of a partition whose hash is at least `hash`.
    public static byte[] objectsFrom(int partition, long hash) {
        return new BytesWriter(PREFIX_BYTES).u16(partition).i64(hash).toByteArray();
    }

    /// Returns whether a row in the table of the objects is neither local nor an element.
    public static boolean isOfClientKey(byte[] rowKey) {
        return partitionAt(rowKey, 0) < LOCAL_PARTITIONS && !keyOf(rowKey).isElementRow();
    }

    /// Returns the user's key in the key of an object or index row.
    public static Key keyOf(byte[] rowKey) {
        return Key.ofOwned(new BytesReader(rowKey).skip(PREFIX_BYTES).raw(rowKey.length - PREFIX_BYTES));
    }

    /// Returns the key of a row that a replica derives from a large collection.
    public static byte[] local(int partition, byte[] key) {
        return new BytesWriter(Short.BYTES + key.length)
                .u16(LOCAL_PARTITIONS + partition)
                .raw(key)
                .toByteArray();
    }

    /// Returns the table of a [#local] row.
    public static Family familyOfLocal(byte[] key) {
        return (key[0] & LocalRow.INDEXED) == 0 ? Family.OBJECTS : Family.DOTS;
    }

    /// Returns the key of a dot row: partition (2 bytes), writer (16 bytes), counter (8 bytes).
    public static byte[] dot(int partition, Dot dot) {
        return dot(partition, dot.actor().node().bits(), dot.actor().incarnation(), dot.counter());
    }

    public static byte[] dot(int partition, long node, long incarnation, long counter) {
        return ByteBuffer.allocate(26)
                .putShort((short) partition)
                .putLong(node)
                .putLong(incarnation)
                .putLong(counter)
                .array();
    }

    /// Returns a key that sorts before the object, index and dot rows of a partition.
    public static byte[] partitionStart(int partition) {
        return new BytesWriter(Short.BYTES).u16(partition).toByteArray();
    }

    /// Returns the dot in the key of a [#dot] row.
    public static Dot dotOf(byte[] rowKey) {
        BytesReader in = new BytesReader(rowKey).skip(Short.BYTES);
        return new Dot(ActorId.readFrom(in), in.i64());
    }

    /// Returns the counter in the key of a [#dot] row.
    public static long counterOf(byte[] rowKey) {
        return new BytesReader(rowKey, rowKey.length - Long.BYTES, Long.BYTES).i64();
    }

    /// Returns the key of an event: length and bytes of the persistence id, kind, sequence number. All rows of a
    /// persistence id are therefore adjacent.
    public static byte[] event(String persistenceId, long sequence) {
        return journalPrefix(persistenceId, KIND_EVENT).i64(sequence).toByteArray();
    }

    /// Returns the key of the row that preserves the highest sequence number when events are deleted.
    public static byte[] highestSequence(String persistenceId) {
        return journalPrefix(persistenceId, KIND_HIGHEST).toByteArray();
    }

    /// Returns the key of a snapshot. It has the same layout as the key of an event, but is used in another column
    /// family.
    public static byte[] snapshot(String persistenceId, long sequence) {
        return journalPrefix(persistenceId, KIND_EVENT).i64(sequence).toByteArray();
    }

    public static long sequenceOf(byte[] rowKey) {
        return new BytesReader(rowKey, rowKey.length - Long.BYTES, Long.BYTES).i64();
    }

    /// Returns whether a key of the journal family belongs to an event. The other rows hold highest sequence numbers.
    public static boolean isEvent(byte[] rowKey) {
        return rowKey[Short.BYTES + idLength(rowKey)] == KIND_EVENT;
    }

    /// Returns the persistence id in the key of an event, a snapshot or a highest sequence number.
    public static String persistenceIdOf(byte[] rowKey) {
        return new String(rowKey, Short.BYTES, idLength(rowKey), StandardCharsets.UTF_8);
    }

    private static int idLength(byte[] rowKey) {
        return new BytesReader(rowKey).u16();
    }

    private static BytesWriter journalPrefix(String persistenceId, int kind) {
        byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
        return new BytesWriter(id.length + 16).u16(id.length).raw(id).u8(kind);
    }
}
