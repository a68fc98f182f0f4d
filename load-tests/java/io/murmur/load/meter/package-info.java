/// Reads the counters of servers: the metrics of a node, and the work of a cluster for each operation.
///
/// Entry: [ClusterEffort], which each store provides in its own way. [Gauges] reads metrics in the format of
/// Prometheus.
@NullMarked
package io.murmur.load.meter;

import org.jspecify.annotations.NullMarked;
