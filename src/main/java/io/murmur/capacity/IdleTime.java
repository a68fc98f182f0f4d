package io.murmur.capacity;

/// What is known about the time since the last use of a key.
///
/// @param isExact whether a use is remembered. Otherwise the key has been idle for at least `millis`
public record IdleTime(long millis, boolean isExact) {

    public static final IdleTime UNKNOWN = new IdleTime(0, false);

    /// The error for a key whose uses are not recorded.
    public static final String NOT_TRACKED = "OBJECT IDLETIME needs a key that a size limit may evict, because the uses"
            + " of other keys are not recorded. Set size-max and when-full = evict for its namespace or database";

    /// Combines the knowledge of two replicas. The latest use that either remembers counts.
    public IdleTime merge(IdleTime other) {
        if (isExact != other.isExact) {
            return isExact ? this : other;
        }
        return new IdleTime(isExact ? Math.min(millis, other.millis) : Math.max(millis, other.millis), isExact);
    }

    /// Returns the whole seconds, as `OBJECT IDLETIME` does.
    public long seconds() {
        return millis / 1_000;
    }
}
