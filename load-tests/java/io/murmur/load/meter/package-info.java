/// Reads the counters of servers. [Gauges] reads a node's metrics in Prometheus format. [ClusterEffort] holds the
/// syncs and the traffic of a cluster, which each store reports in its own way.
@NullMarked
package io.murmur.load.meter;

import org.jspecify.annotations.NullMarked;
