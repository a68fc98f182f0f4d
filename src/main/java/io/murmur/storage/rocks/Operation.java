package io.murmur.storage.rocks;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.machine.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A view of one operation that [WriteOperations] has encoded. It is valid while the underlying bytes do not change.
final class Operation {

    private final byte[] bytes;
    private final int start;
    private final int tag;
    private final int familyId;
    private final int keyStart;
    private final int keyEnd;
    private final int valueStart;
    private final int end;

    /// Parses the operation that starts at `start`.
    ///
    /// @throws io.murmur.bytes.MalformedBytes if the operation is incomplete
    Operation(byte[] bytes, int start) {
        BytesReader in = new BytesReader(bytes).skip(start);
        this.bytes = bytes;
        this.start = start;
        this.tag = in.u8();
        boolean hasFamilyId =
                tag == WriteOperations.PUT || tag == WriteOperations.DELETE || tag == WriteOperations.DELETE_RANGE;
        this.familyId = hasFamilyId ? in.count(Integer.MAX_VALUE) : Family.META.id();
        int keyLength = in.count(in.remaining());
        this.keyStart = in.position();
        this.keyEnd = in.skip(keyLength).position();
        // A delete has only a key. The others also have a value, or the end of a range.
        boolean hasValue = tag != WriteOperations.DELETE && tag != WriteOperations.META_DELETE;
        int valueLength = hasValue ? in.count(in.remaining()) : 0;
        this.valueStart = in.position();
        this.end = in.skip(valueLength).position();
        Invariant.check(tag != WriteOperations.DELETE_RANGE || !isOfTable(), "table rows are deleted one by one");
    }

    /// Parses the operations from `start` to the end of `bytes`.
    static List<Operation> allOf(byte[] bytes, int start) {
        List<Operation> operations = new ArrayList<>();
        for (int next = start; next < bytes.length; next = operations.getLast().end) {
            operations.add(new Operation(bytes, next));
        }
        return operations;
    }

    boolean isOf(Family family) {
        return familyId == family.id();
    }

    /// Returns whether this operation puts or deletes an object, an index row or a dot row.
    boolean isOfTable() {
        return isOf(Family.OBJECTS) || isOf(Family.INDEX) || isOf(Family.DOTS);
    }

    /// Returns the partition of a table row.
    int partition() {
        return Keys.partitionAt(bytes, keyStart);
    }

    byte[] key() {
        return Arrays.copyOfRange(bytes, keyStart, keyEnd);
    }

    /// Returns a copy of the value, or null for a delete.
    byte @Nullable [] value() {
        return tag == WriteOperations.DELETE ? null : Arrays.copyOfRange(bytes, valueStart, end);
    }

    /// Returns the value without copying it, or null for a delete.
    @Nullable
    ByteSlice valueSlice() {
        return tag == WriteOperations.DELETE ? null : ByteSlice.ofOwned(bytes, valueStart, end - valueStart);
    }

    /// Returns the encoded operation without copying it.
    ByteSlice encoded() {
        return ByteSlice.ofOwned(bytes, start, length());
    }

    int length() {
        return end - start;
    }

    /// Returns the [rank][RowRank] of a table row.
    int rank() {
        return RowRank.of(familyId, bytes, keyStart, keyEnd);
    }

    int compareKeyTo(byte[] key) {
        return Arrays.compareUnsigned(bytes, keyStart, keyEnd, key, 0, key.length);
    }

    boolean hasKeyOf(Operation other) {
        return Arrays.equals(bytes, keyStart, keyEnd, other.bytes, other.keyStart, other.keyEnd);
    }
}
