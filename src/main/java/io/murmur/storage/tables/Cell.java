package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.storage.rocks.OperationReader;

/// The change of one row: its new value, its deletion, or nothing.
///
/// @param length the length of `bytes`, or a negative code
record Cell(int length, ByteSlice bytes) {

    static final Cell DELETED = new Cell(-1, ByteSlice.ofOwned(new byte[0]));
    static final Cell UNCHANGED = new Cell(-2, DELETED.bytes());

    static Cell of(ByteSlice value) {
        return new Cell(value.length(), value);
    }

    static Cell of(OperationReader operation) {
        return operation.kind() == OperationReader.Kind.DELETE ? DELETED : of(operation.value());
    }

    boolean isUnchanged() {
        return length == UNCHANGED.length();
    }
}
