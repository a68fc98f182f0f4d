package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import org.jspecify.annotations.Nullable;

/// A small row that is stored beside each object. With it, keys can be listed and replicas compared without reading
/// the objects (`src/main/java/io/murmur/leaderless/FORMATS.md`, "Index row").
///
/// @param expiresAt the wall-clock time in milliseconds from which no value is visible. It is [#DELETED_AT] if the
///     key has no value, and [Expiry#NEVER] if a value does not expire
/// @param size the length of the encoded object
/// @param valueBytes the size of the values ([StoredObject#bytesWithRows]), or [#UNMEASURED]
/// @param provenance how the object reached this replica, or null if that was not recorded. Replicas with the same
///     object may differ in this field and in whether they have measured the values
/// @param onlyFieldsExpire whether the key has no expiry time, and ends only because all its fields have one
public record IndexRow(
        long expiresAt,
        ObjectDigest digest,
        int size,
        long valueBytes,
        @Nullable Provenance provenance,
        boolean onlyFieldsExpire) {

    /// The value of `expiresAt` for a key without a value.
    public static final long DELETED_AT = Long.MIN_VALUE;

    /// The value of `valueBytes` in a row without a value, and in a row that was written below feature level 13.
    public static final int UNMEASURED = -1;

    /// The first byte of an encoded row: the key has no value, a value that never expires, or a value that expires.
    private static final int DELETED = 0;
    private static final int LIVING = 1;
    private static final int EXPIRING = 2;
    /// Is added to the first byte if the row has the size of the values.
    private static final int FLAG_MEASURED = 4;

    /// Is added to the first byte for [#onlyFieldsExpire]. Fields can expire only from feature level 16 on.
    private static final int FLAG_ONLY_FIELDS_EXPIRE = 8;

    /// Creates a row that does not record how the object arrived.
    public IndexRow(long expiresAt, ObjectDigest digest, int size) {
        this(expiresAt, digest, size, null);
    }

    /// Creates a row without the size of the values.
    public IndexRow(long expiresAt, ObjectDigest digest, int size, @Nullable Provenance provenance) {
        this(expiresAt, digest, size, UNMEASURED, provenance, false);
    }

    public static IndexRow of(StoredObject object) {
        return of(object, null);
    }

    /// Returns the index row of `object`, which has reached this replica as `provenance` says.
    public static IndexRow of(StoredObject object, @Nullable Provenance provenance) {
        return of(object, UNMEASURED, provenance);
    }

    /// Like [#of(StoredObject, Provenance)], but with the size of the values, which earlier releases cannot read.
    public static IndexRow measured(StoredObject object, @Nullable Provenance provenance) {
        return of(object, object.isAlive() ? object.bytesWithRows() : UNMEASURED, provenance);
    }

    private static IndexRow of(StoredObject object, long valueBytes, @Nullable Provenance provenance) {
        long expiresAt = expiryOf(object);
        boolean onlyFieldsExpire = expiresAt != Expiry.NEVER
                && object.hasFieldExpiry()
                && object.keyExpiryTime(_ -> true, Long.MIN_VALUE) == Expiry.NEVER;
        return new IndexRow(
                expiresAt, ObjectDigest.of(object), object.encodedBytes(), valueBytes, provenance, onlyFieldsExpire);
    }

    /// Returns the field `expiresAt` of the index row of `object`.
    public static long expiryOf(StoredObject object) {
        return object.isAlive() ? object.expiresAt() : DELETED_AT;
    }

    /// Returns whether the key has a visible value at the given time.
    public boolean isLiveAt(long wallMillis) {
        return expiresAt > wallMillis;
    }

    /// Returns whether the key itself has an expiry time, as `TTL` reports it.
    public boolean hasKeyExpiry() {
        return expiresAt != DELETED_AT && expiresAt != Expiry.NEVER && !onlyFieldsExpire;
    }

    public byte[] encode() {
        boolean expires = expiresAt != DELETED_AT && expiresAt != Expiry.NEVER;
        int state = expiresAt == DELETED_AT ? DELETED : expires ? EXPIRING : LIVING;
        BytesWriter out = new BytesWriter(expires ? 40 : 32)
                .u8(state
                        | (valueBytes == UNMEASURED ? 0 : FLAG_MEASURED)
                        | (onlyFieldsExpire ? FLAG_ONLY_FIELDS_EXPIRE : 0))
                .i64(digest.version())
                .i64(digest.content())
                .varint(size);
        if (valueBytes != UNMEASURED) {
            out.varint(valueBytes);
        }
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
        int first = in.u8();
        int state = first & ~(FLAG_MEASURED | FLAG_ONLY_FIELDS_EXPIRE);
        boolean onlyFieldsExpire = (first & FLAG_ONLY_FIELDS_EXPIRE) != 0;
        if (state > EXPIRING || (onlyFieldsExpire && state != EXPIRING)) {
            throw new MalformedBytes("index rows of state " + first + " are not known to this version");
        }
        ObjectDigest digest = new ObjectDigest(in.i64(), in.i64());
        int size = in.count(Integer.MAX_VALUE);
        long valueBytes = (first & FLAG_MEASURED) == 0 ? UNMEASURED : Math.max(0, in.varint());
        long expiresAt = state == EXPIRING ? in.i64() : state == LIVING ? Expiry.NEVER : DELETED_AT;
        // The provenance is optional, and comes last.
        Provenance provenance = in.remaining() > 0 ? Provenance.readFrom(in) : null;
        IndexRow decoded = new IndexRow(expiresAt, digest, size, valueBytes, provenance, onlyFieldsExpire);
        in.expectEnd();
        return decoded;
    }
}
