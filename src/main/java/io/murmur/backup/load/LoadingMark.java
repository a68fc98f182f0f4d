package io.murmur.backup.load;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;

/// A special expiry time that marks a key as incomplete while several commands load it. The first command sets the
/// mark, and the last command replaces it with the real expiry time. After an interruption, the next run uses the
/// mark to distinguish an incomplete key from a key that a client has changed.
public final class LoadingMark {

    /// The *far* mark, which most keys get: a time in the year 8765.
    private static final long FAR_MARK_MILLIS = 214_444_444_444_444L;

    /// The distance by which the *near* mark precedes the real expiry time. Only leaderless keys that expire get a
    /// near mark.
    private static final long NEAR_MARK_OFFSET_MILLIS = 1_009;

    /// The tolerance for the near mark of a key with siblings. A sibling can be written only with a relative expiry
    /// time, so network latency and clock skew shift its mark.
    private static final long NEAR_TOLERANCE_MILLIS = 5_000;

    private static final long FAR_TOLERANCE_MILLIS = 86_400_000;

    /// The sibling that marks a key instead, if its values expire at different times. See [SiblingWriter].
    /// It is also the element that creates a collection whose first element is too large. See [Pieces].
    static final Value PLACEHOLDER = Value.of("murmur restore is loading this key");

    static final Value PLACEHOLDER_PAYLOAD = Value.ofOwned(DumpWriter.write(new Content.Text(PLACEHOLDER)));

    private LoadingMark() {}

    /// Returns the mark for a key.
    ///
    /// A leaderless key that expires is marked with a time shortly before its real expiry time. The reason is that
    /// a failed replica can return with a write that the last command did not see, and that write must expire too.
    static long forKey(DumpedKey key, TargetNamespace namespace) {
        return namespace.isLeaderless() && key.expiresAt() != DumpedKey.NEVER
                ? key.expiresAt() - NEAR_MARK_OFFSET_MILLIS
                : FAR_MARK_MILLIS;
    }

    /// Returns whether a key of the cluster is marked. A near mark is not recognized, because that needs the key's
    /// real expiry time.
    public static boolean isOn(DumpedKey stored) {
        return isFarMark(stored.expiresAt())
                || stored.payload().equals(PLACEHOLDER_PAYLOAD)
                || stored.siblings().contains(PLACEHOLDER);
    }

    private static boolean isFarMark(long expiresAt) {
        return Math.abs(expiresAt - FAR_MARK_MILLIS) <= FAR_TOLERANCE_MILLIS;
    }

    /// Returns whether `storedExpiry`, the key's expiry time in the cluster, is a mark.
    static boolean matches(long storedExpiry, DumpedKey key, TargetNamespace namespace) {
        long tolerance = key.siblings().isEmpty() ? 0 : NEAR_TOLERANCE_MILLIS;
        // The real expiry time can lie within the tolerance, but it means that the key is complete.
        return storedExpiry != key.expiresAt()
                && (isFarMark(storedExpiry) || Math.abs(storedExpiry - forKey(key, namespace)) <= tolerance);
    }
}
