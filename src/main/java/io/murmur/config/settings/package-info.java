/// The settings of a node, read from its configuration and validated.
///
/// The entry point is [io.murmur.config.settings.NodeSettings]. It reads a whole configuration, or rejects it with a
/// list of all problems. Each key is documented in `reference.conf`. The allowed ranges are defined in this package.
///
/// Invariants:
///
/// - Settings are immutable. Reading them opens no files, starts nothing and resolves no host names.
/// - A setting that cannot work is rejected with the reason and the remedy. A setting that only looks wrong causes a
///   warning.
///
/// The settings that all nodes must have in common are in [io.murmur.config.settings.ClusterSettings]. This package
/// does not compare them. The nodes do so when they form the cluster.
@NullMarked
package io.murmur.config.settings;

import org.jspecify.annotations.NullMarked;
