package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;

/// Computes the disk space that a leaderless key takes on one replica, for `MEMORY USAGE`. The rows are described
/// under "Keys of the database" in `src/main/java/io/murmur/storage/FORMATS.md`.
final class Footprint {

    /// The size of the partition and the hash, which precede the key in object rows and index rows.
    private static final int PREFIX_BYTES = 10;
    /// The size of a row key in the dot index: partition, writer and counter. The value of such a row is the user's
    /// key.
    private static final int DOT_INDEX_KEY_BYTES = 26;
    /// A placeholder for the origin of an object. Any origin will do, because all origins have the same encoded
    /// length.
    private static final Provenance ANY_PROVENANCE = new Provenance(Provenance.Source.WRITTEN, 1L << 41);

    private Footprint() {}

    /// Returns the total size of all rows of this key, before compression.
    static long bytesOf(Key key, StoredObject object) {
        // A key has an object row and an index row, and one row in the dot index for each sibling.
        long rowBytes = 2L * (PREFIX_BYTES + key.length())
                + object.encodedBytes()
                + IndexRow.of(object, ANY_PROVENANCE).encode().length;
        // Each value of a large collection is in its row and in the tree. The head does not know the number of rows.
        long elementBytes = object.hasRows() ? 2 * object.bytesWithRows() : 0;
        return rowBytes + elementBytes + object.siblings().size() * (long) (DOT_INDEX_KEY_BYTES + key.length());
    }
}
