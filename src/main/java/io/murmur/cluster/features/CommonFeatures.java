package io.murmur.cluster.features;

import java.util.stream.Stream;

/// Reports which features the whole cluster uses. Thread-safe.
@FunctionalInterface
public interface CommonFeatures {

    /// The features of a cluster in which all members run this version.
    CommonFeatures ALL = _ -> true;

    /// Returns whether the cluster uses the feature, which requires that every member supports it.
    /// [Feature#DATABASES] must also be switched on. Once the result is true, it stays true.
    boolean has(Feature feature);

    /// Returns the highest level of the features that the cluster uses.
    default int level() {
        return Stream.of(Feature.values())
                .filter(this::has)
                .mapToInt(Feature::level)
                .max()
                .orElse(0);
    }
}
