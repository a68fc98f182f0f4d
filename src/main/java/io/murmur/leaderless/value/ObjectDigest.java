package io.murmur.leaderless.value;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;

/// The hashes that two replicas compare instead of whole objects.
///
/// @param version hash of the context and the dots in canonical form; equal for equal versions
/// @param content hash of the whole canonical encoding with its values; it also detects corruption, which leaves the
///     versions equal
public record ObjectDigest(long version, long content) {

    private static final long VERSION_SEED = 0x6D75726D7572L;

    /// The digest of a key that was never written.
    public static final ObjectDigest ABSENT = of(StoredObject.ABSENT);

    public static ObjectDigest of(StoredObject object) {
        BytesWriter versions = new BytesWriter(64);
        object.context().writeTo(versions);
        versions.varint(object.siblings().size());
        for (Sibling sibling : object.siblings()) {
            sibling.dot().writeTo(versions);
        }
        return new ObjectDigest(XxHash64.hash(versions.buffer(), 0, versions.size(), VERSION_SEED), contentOf(object));
    }

    /// The content hash alone.
    public static long contentOf(StoredObject object) {
        byte[] encoded = object.encoded();
        return XxHash64.hash(encoded, 0, encoded.length, 0);
    }
}
