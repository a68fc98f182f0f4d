package io.murmur.machine;

import io.murmur.bytes.SlotHash;
import io.murmur.bytes.XxHash64;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A key: immutable bytes with their slot and their hash. Thread-safe.
///
/// The slot is that of Redis Cluster (CRC16 of the key or of its `{tag}`, modulo 16384). A second, independent 64-bit
/// hash sorts the keys of a partition. Keys are compared by hash and then by bytes, both unsigned. This is also their
/// order on disk.
///
/// A key belongs to one of [#DATABASES] numbered databases (`SELECT`). In database 0, its bytes are just its name. In
/// the other databases, the name is prefixed with a marker and the database number. Code that stores, sends or
/// compares keys therefore treats all databases alike, and the keys of clusters that are older than databases are in
/// database 0.
public final class Key implements Comparable<Key> {

    /// The number of numbered databases.
    public static final int DATABASES = 16;

    /// The set of all databases that clients can select. A set of databases is a bit mask with one bit for each.
    public static final int ALL_DATABASES = (1 << DATABASES) - 1;

    /// The prefix of keys outside database 0. These seven bytes were chosen at random, so that no key of database 0
    /// begins with them. The first byte never occurs in UTF-8.
    private static final byte[] DATABASE_MARKER = {(byte) 0xFE, (byte) 0x9C, 0x4D, (byte) 0xB3, 0x0E, (byte) 0xD7, 0x61
    };

    private static final int NAME_OFFSET = DATABASE_MARKER.length + 1;

    /// The hidden database of the [element rows][#elementRow].
    private static final int ELEMENT_ROWS = 31;

    private final byte[] bytes;
    private final long hash;
    private final byte database;
    /// The slot plus one, or 0 until it is first needed. A race is harmless, because all threads compute the same
    /// number.
    private short slot;

    private Key(byte[] bytes) {
        this(bytes, XxHash64.hash(bytes, 0, bytes.length, 0));
    }

    private Key(byte[] bytes, long hash) {
        this.bytes = bytes;
        this.hash = hash;
        this.database = bytes.length >= NAME_OFFSET && isReserved(bytes) ? bytes[DATABASE_MARKER.length] : 0;
    }

    /// Uses `bytes` without a copy. The caller must not change them afterwards.
    public static Key ofOwned(byte[] bytes) {
        return new Key(bytes);
    }

    public static Key of(String text) {
        return new Key(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the key `name` in a database. `name` may be used without a copy, so the caller must not change it
    /// afterwards.
    public static Key inDatabase(int database, byte[] name) {
        if (database == 0) {
            return new Key(name);
        }
        byte[] bytes = Arrays.copyOf(DATABASE_MARKER, NAME_OFFSET + name.length);
        bytes[DATABASE_MARKER.length] = (byte) database;
        System.arraycopy(name, 0, bytes, NAME_OFFSET, name.length);
        return new Key(bytes);
    }

    /// Returns a lower bound that sorts before all keys with this hash. Only the empty key can equal it, if that
    /// has this hash.
    public static Key beforeHash(long hash) {
        return new Key(new byte[0], hash);
    }

    /// Returns whether `name` cannot be a key of database 0, because it begins with the marker of the other
    /// databases.
    public static boolean isReserved(byte[] name) {
        return name.length >= DATABASE_MARKER.length
                && name[0] == DATABASE_MARKER[0]
                && Arrays.equals(name, 0, DATABASE_MARKER.length, DATABASE_MARKER, 0, DATABASE_MARKER.length);
    }

    /// Returns the number of the database that the key belongs to.
    public int database() {
        return database & 0xFF;
    }

    /// Returns whether the key belongs to a database in the bit mask `databases` (see [#ALL_DATABASES]).
    public boolean isInAnyOf(int databases) {
        return (databases >>> database() & 1) != 0;
    }

    /// Returns the key of a row that holds one element of this leaderless collection. It has the same slot.
    ///
    /// @param id at most 255 bytes that identify the element
    public Key elementRow(byte[] id) {
        byte[] name = Arrays.copyOf(bytes, bytes.length + id.length + 1);
        System.arraycopy(id, 0, name, bytes.length, id.length);
        name[name.length - 1] = (byte) id.length;
        return inDatabase(ELEMENT_ROWS, name);
    }

    public boolean isElementRow() {
        return database == ELEMENT_ROWS && bytes.length > NAME_OFFSET;
    }

    /// Returns the collection of an [element row][#elementRow]. Any other key is its own owner.
    public Key owner() {
        return isElementRow() ? new Key(Arrays.copyOfRange(bytes, NAME_OFFSET, idOffset())) : this;
    }

    /// Returns the id of an [element row][#elementRow].
    public byte[] elementId() {
        return Arrays.copyOfRange(bytes, idOffset(), bytes.length - 1);
    }

    private int idOffset() {
        return Math.max(NAME_OFFSET, bytes.length - 1 - (bytes[bytes.length - 1] & 0xFF));
    }

    /// Returns the offset of the name in [#bytes].
    public int nameOffset() {
        return database() == 0 ? 0 : NAME_OFFSET;
    }

    /// Returns the key as clients know it, without the database prefix. The caller must not change the array.
    public byte[] name() {
        int offset = nameOffset();
        return offset == 0 ? bytes : Arrays.copyOfRange(bytes, offset, bytes.length);
    }

    /// Returns the bytes without a copy. The caller must not change them.
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    /// Returns the Redis Cluster slot, 0 to 16383.
    public int slot() {
        short slotPlusOne = slot;
        if (slotPlusOne == 0) {
            slotPlusOne = (short) (SlotHash.slotOf(owner().bytes) + 1);
            slot = slotPlusOne;
        }
        return slotPlusOne - 1;
    }

    /// Returns the unsigned hash that sorts the keys of a partition.
    public long hash() {
        return hash;
    }

    @Override
    public int compareTo(Key other) {
        int byHash = Long.compareUnsigned(hash, other.hash);
        return byHash != 0 ? byHash : Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Key that && hash == that.hash && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }

    @Override
    public String toString() {
        if (isElementRow()) {
            return owner() + " (element " + new String(elementId(), StandardCharsets.UTF_8) + ")";
        }
        String name = new String(name(), StandardCharsets.UTF_8);
        return database() == 0 ? name : name + " (database " + database() + ")";
    }
}
