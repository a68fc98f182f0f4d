package io.murmur.storage.rocks;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.List;

/// Reads the operations that [WriteOperations] has encoded, one after the other. Not thread-safe.
public final class OperationReader {

    /// What an operation does.
    public enum Kind {
        PUT,
        DELETE,
        /// Deletes the rows from the operation's key to before its value.
        DELETE_RANGE
    }

    private static final List<Family> FAMILIES = List.of(Family.values());

    private final byte[] bytes;
    private final BytesReader in;
    private Kind kind = Kind.PUT;
    private Family family = Family.META;
    private int keyStart;
    private int keyLength;
    private int valueStart;
    private int valueLength;

    /// Reads from `start` to the end of `bytes`.
    public OperationReader(byte[] bytes, int start) {
        this.bytes = bytes;
        this.in = new BytesReader(bytes).skip(start);
    }

    /// Moves to the next operation, and returns false if there is none.
    ///
    /// @throws MalformedBytes if the operation is incomplete or unknown
    public boolean next() {
        if (in.isAtEnd()) {
            return false;
        }
        int tag = in.u8();
        kind = switch (tag) {
            case WriteOperations.PUT, WriteOperations.META_PUT -> Kind.PUT;
            case WriteOperations.DELETE, WriteOperations.META_DELETE -> Kind.DELETE;
            case WriteOperations.DELETE_RANGE, WriteOperations.META_DELETE_RANGE -> Kind.DELETE_RANGE;
            default -> throw new MalformedBytes("operations with tag " + tag + " are not known to this version");
        };
        boolean hasFamily =
                tag == WriteOperations.PUT || tag == WriteOperations.DELETE || tag == WriteOperations.DELETE_RANGE;
        family = hasFamily ? FAMILIES.get(in.count(FAMILIES.size() - 1)) : Family.META;
        keyLength = in.count(in.remaining());
        keyStart = in.position();
        in.skip(keyLength);
        valueLength = kind == Kind.DELETE ? 0 : in.count(in.remaining());
        valueStart = in.position();
        in.skip(valueLength);
        return true;
    }

    public Kind kind() {
        return kind;
    }

    public Family family() {
        return family;
    }

    /// Returns the key, without copying it.
    public ByteSlice key() {
        return ByteSlice.ofOwned(bytes, keyStart, keyLength);
    }

    /// Returns the value, without copying it. The value of a delete is empty.
    public ByteSlice value() {
        return ByteSlice.ofOwned(bytes, valueStart, valueLength);
    }

    public byte[] copyKey() {
        return Arrays.copyOfRange(bytes, keyStart, keyStart + keyLength);
    }

    /// Returns the partition in the key of a table row.
    public int partition() {
        return Keys.partitionAt(bytes, keyStart);
    }
}
