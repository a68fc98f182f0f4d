package io.murmur.backup.load;

import io.murmur.encoding.rdb.DumpedKey;

/// The expiry time that a key has while several commands load it. The first command sets it, and the last one replaces
/// it with the real time. A later run can thus tell a key that was left unfinished from one that a client has changed.
final class LoadingMark {

    /// A time in the year 8765.
    private static final long FAR_MILLIS = 214_444_444_444_444L;

    private static final long EARLIER_MILLIS = 1_009;

    /// Siblings can only get a relative time, so their mark is off by the latency and by the difference of the clocks.
    private static final long NEAR_TOLERANCE_MILLIS = 5_000;

    private static final long FAR_TOLERANCE_MILLIS = 86_400_000;

    private LoadingMark() {}

    /// A leaderless key that expires gets a time just before its real one. A failed replica can return with a write
    /// that the last command has not seen, and that write must expire too.
    static long of(DumpedKey key, TargetNamespace namespace) {
        return namespace.isLeaderless() && key.expiresAt() != DumpedKey.NEVER
                ? key.expiresAt() - EARLIER_MILLIS
                : FAR_MILLIS;
    }

    /// Whether the expiry time that a key has in the cluster is a mark.
    static boolean matches(long found, DumpedKey key, TargetNamespace namespace) {
        long tolerance = key.siblings().isEmpty() ? 0 : NEAR_TOLERANCE_MILLIS;
        return found != key.expiresAt()
                && (Math.abs(found - FAR_MILLIS) <= FAR_TOLERANCE_MILLIS
                        || Math.abs(found - of(key, namespace)) <= tolerance);
    }
}
