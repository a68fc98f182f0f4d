package io.murmur.sim.spec;

import org.jspecify.annotations.Nullable;

/// G12: `TTL` tells the truth. If the reader has seen every write of the key and none follows, the key is gone at the
/// time shown, and not before. Without a time, it stays. A hash still ends with its last field.
///
/// @param first the view after the last write
record TruthfulExpiry(View first) {
    /// Checks a later read.
    ///
    /// @param hasFieldTimes whether a command has given a field a time. Such a field may be hidden by another value
    @Nullable
    Mismatch read(long startMillis, long endMillis, View actual, boolean hasFieldTimes) {
        if (actual.exists() && (!first.exists() || startMillis >= first.expiresAt())) {
            return new Mismatch("key outlives its TTL", View.ABSENT.toString());
        } else if (!actual.exists() && first.exists() && endMillis < first.expiresAt() && !hasFieldTimes) {
            return new Mismatch("key ends before its TTL", "a value until " + first.expiresAt());
        } else if (actual.exists() && actual.expiresAt() != first.expiresAt() && !hasFieldTimes) {
            return new Mismatch("TTL changes", "a value until " + first.expiresAt());
        }
        return null;
    }
}
