/// Size limits of namespaces and databases: the settings, the measured sizes, and the choice of keys to evict.
///
/// The protocols measure and evict their own keys. This package tells them when, through [NamespaceCapacity].
@NullMarked
package io.murmur.capacity;

import org.jspecify.annotations.NullMarked;
