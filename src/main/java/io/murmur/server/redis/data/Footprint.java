package io.murmur.server.redis.data;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;

/// The size of a key in a replica's database (`src/docs/formats.md`, "Keys of the database").
final class Footprint {

    /// Partition and hash, which precede the key in object and index rows.
    private static final int PREFIX_BYTES = 10;
    /// Partition, actor and counter: the key of a row in the dot index. Its value is the user's key.
    private static final int EVENT_BYTES = 26;
    /// The origin of an object always has the same length.
    private static final Provenance ANY_ARRIVAL = new Provenance(Provenance.Way.WRITTEN, 1L << 41);

    private Footprint() {}

    /// Total size of all rows that exist for this key, before compression.
    static long bytesOf(Key key, StoredObject object) {
        long rows = 2L * (PREFIX_BYTES + key.length())
                + object.encoded().length
                + IndexRow.of(object, ANY_ARRIVAL).encode().length;
        return rows + object.siblings().size() * (long) (EVENT_BYTES + key.length());
    }
}
