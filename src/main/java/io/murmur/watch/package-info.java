/// Lets a node monitor itself. The node reports that it is ready only when it takes part in the cluster, and it stops
/// when one of its components has failed.
///
/// The entry points are [io.murmur.watch.ReadinessGate], [io.murmur.watch.PortWatch] and
/// [io.murmur.watch.Fatal].
@NullMarked
package io.murmur.watch;

import org.jspecify.annotations.NullMarked;
