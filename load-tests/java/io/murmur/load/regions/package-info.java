/// Measures Murmur across simulated regions, with the networks and the proxy of `murmur lab`.
///
/// [Regions] compares latencies with their targets and with etcd. [RegionsFailover] kills the best site under load,
/// and checks that jitter moves no leader.
@NullMarked
package io.murmur.load.regions;

import org.jspecify.annotations.NullMarked;
