/// Reads a configuration. The file, the environment and `reference.conf` are merged into one tree. Every value is
/// validated when it is read, and all problems are collected before the node starts anything.
///
/// The entry points are [io.murmur.config.ConfigurationFile] and
/// [io.murmur.config.ConfigReader]. The meaning of the keys is defined in `io.murmur.config.settings`.
///
/// Invariants:
///
/// - In this package, only [io.murmur.config.DependentDefaults] knows what individual keys mean.
/// - Every problem names the key, its value, the origin of the value, and the allowed values.
@NullMarked
package io.murmur.config;

import org.jspecify.annotations.NullMarked;
