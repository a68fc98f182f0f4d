package io.murmur.storage.rocks;

import io.murmur.bytes.BytesWriter;

/// Encodes the operations of a write in the format of RocksDB's write batch. Not thread-safe.
///
/// The threads that submit writes encode them; the committer only concatenates the bytes and passes them to RocksDB in
/// one native call.
///
/// Source: RocksDB `db/write_batch.cc`, comment "WriteBatch::rep_": tag, column family (varint32), length-prefixed
/// key, length-prefixed value. Check it when you upgrade RocksDB. A test compares the bytes.
public final class WriteOperations {

    /// Length of the header: sequence number (8 bytes) and number of operations (4), both little-endian.
    public static final int HEADER_BYTES = 12;

    static final int PUT = 0x05;
    static final int DELETE = 0x04;
    static final int DELETE_RANGE = 0x0E;
    static final int META_PUT = 0x01;
    static final int META_DELETE = 0x00;
    static final int META_DELETE_RANGE = 0x0F;

    private final BytesWriter out;
    private int count;

    public WriteOperations(int capacity) {
        this.out = new BytesWriter(capacity);
    }

    /// Puts a row.
    ///
    /// @param value the value, which may be shared without copying and must not be changed afterwards
    public void put(Family family, byte[] key, byte[] value) {
        tag(PUT, family).bytes(key).shared(value);
    }

    /// Starts a put. The caller must append `length` bytes to [#out] as its value.
    public void beginPut(Family family, byte[] key, int length) {
        tag(PUT, family).bytes(key).varint(length);
    }

    public void delete(Family family, byte[] key) {
        tag(DELETE, family).bytes(key);
    }

    /// Deletes the keys from `from`, inclusive, to `to`, exclusive.
    public void deleteRange(Family family, byte[] from, byte[] to) {
        tag(DELETE_RANGE, family).bytes(from).bytes(to);
    }

    /// Starts an operation by writing its tag and its column family.
    private BytesWriter tag(int tag, Family family) {
        count++;
        // Operations on the default family have tags of their own and no family id.
        if (family == Family.META) {
            return out.u8(
                    switch (tag) {
                        case PUT -> META_PUT;
                        case DELETE -> META_DELETE;
                        default -> META_DELETE_RANGE;
                    });
        }
        return out.u8(tag).varint(family.id());
    }

    public BytesWriter out() {
        return out;
    }

    public int count() {
        return count;
    }

    public int size() {
        return out.size();
    }

    /// Appends all operations of `other`.
    public void append(WriteOperations other) {
        out.append(other.out);
        count += other.count;
    }

    /// Like [#append], but `other` must not be changed afterwards, and no later change may overwrite its bytes.
    public void appendShared(WriteOperations other) {
        out.appendShared(other.out);
        count += other.count;
    }

    public void reset() {
        out.reset();
        count = 0;
    }

    /// Returns the complete batch in RocksDB's format.
    public byte[] toBatch() {
        // The header is left blank. RocksDB assigns the sequence number, so only the count is filled in.
        byte[] batch = out.toByteArray(HEADER_BYTES, 0);
        for (int i = 0; i < Integer.BYTES; i++) {
            batch[Long.BYTES + i] = (byte) (count >>> (8 * i));
        }
        return batch;
    }
}
