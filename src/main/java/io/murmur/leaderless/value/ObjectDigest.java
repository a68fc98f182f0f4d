package io.murmur.leaderless.value;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;

/// The hashes that two replicas compare instead of whole objects.
///
/// @param version the hash of the context and the dots in canonical form. Objects with the same events have the same
///     hash
/// @param content the hash of the whole canonical encoding, including the values. It also detects corrupt values,
///     which do not affect `version`
public record ObjectDigest(long version, long content) {

    private static final long VERSION_SEED = 0x6D75726D7572L;

    /// The digest of a key that was never written.
    public static final ObjectDigest ABSENT = of(StoredObject.ABSENT);

    public static ObjectDigest of(StoredObject object) {
        return object.digest();
    }

    static ObjectDigest compute(StoredObject object) {
        BytesWriter versionBytes = new BytesWriter(
                2 + 20 * (object.context().size() + object.siblings().size()));
        object.context().writeTo(versionBytes);
        versionBytes.varint(object.siblings().size());
        for (Sibling sibling : object.siblings()) {
            sibling.dot().writeTo(versionBytes);
        }
        return new ObjectDigest(
                XxHash64.hash(versionBytes.buffer(), 0, versionBytes.size(), VERSION_SEED), contentOf(object));
    }

    /// Returns only the content hash of the object.
    public static long contentOf(StoredObject object) {
        return object.contentDigest();
    }

    /// Returns the digest of the whole object with this encoding.
    public static long contentOf(byte[] encoded) {
        return XxHash64.hash(encoded, 0, encoded.length, 0);
    }
}
