package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import org.jspecify.annotations.Nullable;

/// A small row that is stored beside each object. With it, keys can be listed and replicas compared without reading
/// the objects (`src/docs/formats.md`, "Index row").
///
/// @param expiresAt the wall-clock time in milliseconds from which no value is visible. It is [#DELETED_AT] if the
///     key has no value, and [Expiry#NEVER] if a value does not expire
/// @param size the length of the encoded object
/// @param provenance how the object reached this replica, or null if that was not recorded. This is the only field in
///     which replicas with the same object may differ
public record IndexRow(
        long expiresAt,
        ObjectDigest digest,
        int size,
        @Nullable Provenance provenance) {

    /// The value of `expiresAt` for a key without a value.
    public static final long DELETED_AT = Long.MIN_VALUE;

    /// The first byte of an encoded row: the key has no value, a value that never expires, or a value that expires.
    private static final int DELETED = 0;
    private static final int LIVING = 1;
    private static final int EXPIRING = 2;

    /// Creates a row that does not record how the object arrived.
    public IndexRow(long expiresAt, ObjectDigest digest, int size) {
        this(expiresAt, digest, size, null);
    }

    public static IndexRow of(StoredObject object) {
        return of(object, null);
    }

    /// Returns the index row of `object`, which has reached this replica as `provenance` says.
    public static IndexRow of(StoredObject object, @Nullable Provenance provenance) {
        long expiresAt = object.isAlive() ? object.expiresAt() : DELETED_AT;
        return new IndexRow(expiresAt, ObjectDigest.of(object), object.encoded().length, provenance);
    }

    /// Returns whether the key has a visible value at the given time.
    public boolean isLiveAt(long wallMillis) {
        return expiresAt > wallMillis;
    }

    public byte[] encode() {
        boolean expires = expiresAt != DELETED_AT && expiresAt != Expiry.NEVER;
        BytesWriter out = new BytesWriter(32)
                .u8(expiresAt == DELETED_AT ? DELETED : expires ? EXPIRING : LIVING)
                .i64(digest.version())
                .i64(digest.content())
                .varint(size);
        if (expires) {
            out.i64(expiresAt);
        }
        if (provenance != null) {
            provenance.writeTo(out);
        }
        return out.toByteArray();
    }

    /// Decodes an index row.
    ///
    /// @throws MalformedBytes when the bytes are not an index row
    public static IndexRow decode(byte[] row) {
        BytesReader in = new BytesReader(row);
        int state = in.u8();
        if (state > EXPIRING) {
            throw new MalformedBytes("index rows of state " + state + " are not known to this version");
        }
        ObjectDigest digest = new ObjectDigest(in.i64(), in.i64());
        int size = in.count(Integer.MAX_VALUE);
        long expiresAt = state == EXPIRING ? in.i64() : state == LIVING ? Expiry.NEVER : DELETED_AT;
        // The provenance is optional, and comes last.
        Provenance provenance = in.remaining() > 0 ? Provenance.readFrom(in) : null;
        IndexRow decoded = new IndexRow(expiresAt, digest, size, provenance);
        in.expectEnd();
        return decoded;
    }
}
