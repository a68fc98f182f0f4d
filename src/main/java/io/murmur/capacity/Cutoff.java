package io.murmur.capacity;

/// Compares a key with the coldest keys under the same limit, in any namespace and on any node.
///
/// Keys are compared by their *age*, a class of idle times. Two classes make a factor of two.
///
/// @param coldAge the age that the coldest keys have at least
public record Cutoff(int coldAge) {
    /// The number of ages.
    static final int AGES = 64;

    /// The age of a key that exceeds a whole limit by itself. It goes before all other keys.
    static final int OVERSIZED = AGES - 1;

    private static final int AGES_PER_DOUBLING = 2;

    /// Shorter idle times count as equal, because reads take that long to reach the replicas.
    private static final double YOUNGEST_MILLIS = NodeCapacities.BUSY_TICK_MILLIS;

    /// Spares no key, so that each partition evicts in proportion to its size.
    public static final Cutoff NONE = new Cutoff(-1);

    /// Spares all keys that fit into the limit, because the coldest ones are not known yet.
    static final Cutoff PENDING = new Cutoff(OVERSIZED + AGES_PER_DOUBLING);

    static int ageOf(long idleMillis) {
        double doublings = StrictMath.log(Math.max(1, idleMillis / YOUNGEST_MILLIS)) / StrictMath.log(2);
        return Math.min(OVERSIZED - 1, (int) (AGES_PER_DOUBLING * doublings));
    }

    /// Returns the shortest idle time that has the age [#coldAge].
    long coldMillis() {
        return (long) (YOUNGEST_MILLIS * StrictMath.pow(2, (double) coldAge / AGES_PER_DOUBLING));
    }

    /// Returns whether a key stays, because it is less than about half as idle as the coldest keys.
    boolean spares(int age) {
        return age < coldAge - AGES_PER_DOUBLING;
    }

    /// Returns the cutoff that takes only *overdue* keys, which are more than twice as idle as [#coldAge].
    Cutoff forOverdue() {
        return new Cutoff(coldAge + 2 * AGES_PER_DOUBLING + 1);
    }
}
