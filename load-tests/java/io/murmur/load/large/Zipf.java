package io.murmur.load.large;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Draws keys so that the key of rank r has a probability proportional to 1 / r^0.99. Not thread-safe.
///
/// Source: Gray et al., "Quickly Generating Billion-Record Synthetic Databases", SIGMOD 1994, section 3.2.
public final class Zipf {

    private static final double SKEW = 0.99;

    /// A prime above any number of keys. Multiplying by it scatters the popular keys over all blocks of a store.
    private static final long SCATTER = 2_654_435_761L;

    private final SplittableRandom random = new SplittableRandom(1);
    private final int keys;
    private final double weightOfAll;
    private final double weightOfTwo = weightOfFirst(2);
    private final double eta;

    /// Prepares the distribution.
    ///
    /// @param keys at least 3
    public Zipf(int keys) {
        this.keys = keys;
        weightOfAll = weightOfFirst(keys);
        eta = (1 - Math.pow(2.0 / keys, 1 - SKEW)) / (1 - weightOfTwo / weightOfAll);
    }

    private static double weightOfFirst(int ranks) {
        return IntStream.rangeClosed(1, ranks)
                .mapToDouble(rank -> Math.pow(rank, -SKEW))
                .sum();
    }

    /// Draws a key.
    public long nextKey() {
        return nextRank() * SCATTER % keys;
    }

    private long nextRank() {
        double share = random.nextDouble();
        if (share * weightOfAll < weightOfTwo) {
            return share * weightOfAll < 1 ? 0 : 1;
        }
        return (long) (keys * Math.pow(eta * share - eta + 1, 1 / (1 - SKEW)));
    }
}
