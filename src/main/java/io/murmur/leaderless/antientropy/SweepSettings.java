package io.murmur.leaderless.antientropy;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;

/// Decides when a [KeySweep] takes over from a [ClockCatchUp].
///
/// @param pagesPerMeasurement the number of pages after which the [Lag] is measured. With 0, the sweep takes over at
///     once, which only tests want
/// @param features the features of the cluster
public record SweepSettings(int pagesPerMeasurement, CommonFeatures features) {

    public static final SweepSettings DEFAULT = new SweepSettings(4, CommonFeatures.ALL);

    /// Returns whether all nodes support `ShowKeys`, which reads several keys in one request. Without it, a sweep
    /// is too slow to copy data.
    boolean showsKeys() {
        return features.has(Feature.KEY_SWEEPS);
    }
}
