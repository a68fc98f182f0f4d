package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import org.jspecify.annotations.Nullable;

/// A small row beside each object, for listing keys and comparing replicas without reading the objects
/// (`src/docs/formats.md`, "Index row").
///
/// @param expiresAt wall milliseconds from which no value is visible: [#DELETED_AT] if there is none, [Expiry#NEVER]
///     if one does not expire
/// @param size length of the encoded object
/// @param arrival how the object came here; null if that was not recorded. Replicas with the same object may differ in
///     this field only
public record IndexRow(
        long expiresAt,
        ObjectDigest digest,
        int size,
        @Nullable Provenance arrival) {

    /// For a key without a value.
    public static final long DELETED_AT = Long.MIN_VALUE;

    private static final int DELETED = 0;
    private static final int LIVING = 1;
    private static final int ENDING = 2;

    /// For an object without a recorded origin.
    public IndexRow(long expiresAt, ObjectDigest digest, int size) {
        this(expiresAt, digest, size, null);
    }

    public static IndexRow of(StoredObject object) {
        return of(object, null);
    }

    /// For an object with a known origin.
    public static IndexRow of(StoredObject object, @Nullable Provenance arrival) {
        long expiresAt = object.isAlive() ? object.expiresAt() : DELETED_AT;
        return new IndexRow(expiresAt, ObjectDigest.of(object), object.encoded().length, arrival);
    }

    /// Whether a value is visible at this time.
    public boolean isLivingAt(long wallMillis) {
        return expiresAt > wallMillis;
    }

    public byte[] encode() {
        boolean ends = expiresAt != DELETED_AT && expiresAt != Expiry.NEVER;
        BytesWriter out = new BytesWriter(32)
                .u8(expiresAt == DELETED_AT ? DELETED : ends ? ENDING : LIVING)
                .i64(digest.version())
                .i64(digest.content())
                .varint(size);
        if (ends) {
            out.i64(expiresAt);
        }
        if (arrival != null) {
            arrival.writeTo(out);
        }
        return out.toByteArray();
    }

    /// Decodes an index row.
    ///
    /// @throws MalformedBytes when the bytes are not an index row
    public static IndexRow decode(byte[] row) {
        BytesReader in = new BytesReader(row);
        int state = in.u8();
        if (state > ENDING) {
            throw new MalformedBytes("index rows of state " + state + " are not known to this version");
        }
        ObjectDigest digest = new ObjectDigest(in.i64(), in.i64());
        int size = in.count(Integer.MAX_VALUE);
        long expiresAt = state == ENDING ? in.i64() : state == LIVING ? Expiry.NEVER : DELETED_AT;
        Provenance arrival = in.remaining() > 0 ? Provenance.readFrom(in) : null;
        IndexRow decoded = new IndexRow(expiresAt, digest, size, arrival);
        in.expectEnd();
        return decoded;
    }
}
