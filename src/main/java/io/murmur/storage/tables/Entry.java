package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.storage.rocks.Keys;

/// The changes under one key. An object and its index row have the same key, and share an entry.
///
/// @param hash [#hashOf] the key
/// @param index the change of [Family#INDEX]
record Entry(ByteSlice key, int hash, Cell value, Cell index) {

    /// The largest key and value that stay in the [ObjectCache]. The head of a large collection fits.
    static final int CACHED_BYTES_MAX = 10 << 10;

    Entry(ByteSlice key, Cell value, Cell index) {
        this(key, hashOf(key), value, index);
    }

    /// The key of an object contains a hash already, so [RowHashes] needs no row keys.
    static int hashOf(ByteSlice key) {
        boolean hasHash = key.length() >= Keys.PREFIX_BYTES && key.u16At(0) < Keys.LOCAL_PARTITIONS;
        return (int) (hasHash ? key.i64At(Short.BYTES) : key.xxHash64());
    }

    boolean isSmall() {
        return key.length() + value.length() <= CACHED_BYTES_MAX;
    }

    /// Returns the length of the key and the cells.
    int bytes() {
        return key.length() + value.bytes().length() + index.bytes().length();
    }
}
