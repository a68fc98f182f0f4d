package io.murmur.capacity;

import java.util.BitSet;

/// The keys of one namespace and database whose reads a gateway has already passed to the linked regions. Each key
/// crosses once per round, however often it is read. Not thread-safe.
///
/// In the other regions, a key therefore looks up to one round older than it is. That is harmless while a round is much
/// shorter than the time for which an unused key stays. So a round ends when one of these holds:
///
/// - Writes and evictions have moved an eighth of the data under a limit. This also works before the first eviction.
/// - It has lasted an eighth of the idle time of the coldest keys. That time is short if most keys are in use, or if
///   few may be evicted.
/// - It has lasted 30 s. This repairs a lost message in a cache without writes.
final class ReadRound {

    private static final int ROUNDS_PER_LIFETIME = 8;
    private static final long ROUND_MILLIS_MAX = 30_000;

    /// The set is a Bloom filter with one hash. A collision only delays a key to the next round, which has another
    /// hash. Keys in frequent use come early in a round, when the filter is nearly empty.
    private static final int BITS_PER_KEY = 16;

    private static final int BITS_MIN = 1 << 16;
    private static final int BITS_MAX = 1 << 25;

    /// An odd number with well mixed bits: 2^64 divided by the golden ratio.
    private static final long MIXER = 0x9E3779B97F4A7C15L;

    private final BitSet passed = new BitSet();
    private final long multiplier;
    private final int shift;
    private final long startMillis;
    private final double startTurnover;

    /// @param keys the number of keys on this node
    ReadRound(Policy policy, long keys, long nowMillis) {
        this.multiplier = (2 * nowMillis + 1) * MIXER;
        this.shift = Long.numberOfLeadingZeros(Math.clamp(keys * BITS_PER_KEY, BITS_MIN, BITS_MAX) - 1L);
        this.startMillis = nowMillis;
        this.startTurnover = policy.turnover();
    }

    /// Records a read, and returns whether it is the first of its key in this round.
    boolean add(long identity) {
        int bit = (int) ((identity * multiplier) >>> shift);
        boolean isFirst = !passed.get(bit);
        passed.set(bit);
        return isFirst;
    }

    boolean isOver(Policy policy, long nowMillis) {
        // A changed limit counts its turnover from zero again.
        return Math.abs(policy.turnover() - startTurnover) * ROUNDS_PER_LIFETIME >= 1
                || nowMillis - startMillis >= Math.min(ROUND_MILLIS_MAX, policy.coldMillis() / ROUNDS_PER_LIFETIME);
    }
}
