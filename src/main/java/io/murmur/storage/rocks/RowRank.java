package io.murmur.storage.rocks;

/// Computes the *rank* of a table row: a number that orders the rows of one buffer of [WriteBack] almost as RocksDB
/// does. Sorting numbers is much faster than comparing keys, and the order only makes inserts cheaper.
///
/// Rows of different tables have different ranks. Different rows of one table may have the same rank, so a rank never
/// replaces the comparison of keys.
///
/// | bits | object or index row | dot row |
/// |---|---|---|
/// | 2 | the table | the table |
/// | 6 | the upper bits of the partition | the upper bits of the partition |
/// | 24 | the upper bits of the key's hash | the first byte of the writer, and the last two of the counter |
final class RowRank {

    private static final int TABLE_SHIFT = 30;

    private RowRank() {}

    /// Returns the rank of the row whose key is in `bytes` from `start` to `end`.
    static int of(int familyId, byte[] bytes, int start, int end) {
        // The second byte of a key is the lower byte of its partition, which is the same in the whole buffer.
        int first = bytes[start + 2] & 0xFF;
        int next = familyId == Family.DOTS.id() || Keys.partitionAt(bytes, start) >= Keys.LOCAL_PARTITIONS
                ? end - 2
                : start + 3;
        return tableOf(familyId) << TABLE_SHIFT
                | (bytes[start] & 0x3F) << 24
                | first << 16
                | (bytes[next] & 0xFF) << 8
                | (bytes[next + 1] & 0xFF);
    }

    static boolean isOf(int rank, Family family) {
        return rank >>> TABLE_SHIFT == tableOf(family.id());
    }

    private static int tableOf(int familyId) {
        return familyId - Family.OBJECTS.id();
    }
}
