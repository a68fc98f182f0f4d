package io.murmur.cluster.features;

/// Tells which features the whole cluster uses. Thread-safe.
@FunctionalInterface
public interface CommonFeatures {

    /// For a cluster in which all members run this version.
    CommonFeatures ALL = _ -> true;

    /// Whether the cluster uses the feature: every member supports it, and [Feature#DATABASES] is switched on, too.
    /// Once true, it stays true.
    boolean has(Feature feature);
}
