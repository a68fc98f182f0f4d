/// Publishes the counters and measurements of a node as named metrics. This is the only package that depends on
/// Micrometer.
///
/// Start reading at [io.murmur.metrics.NodeMetrics], the registry of one node, and
/// [io.murmur.metrics.MeasuredOperations], which times the operations that the servers submit. The other packages
/// keep their own statistics and do not depend on this package, which only reads them.
///
/// This package starts no threads: the node calls it periodically and passes the time. Every metric is documented in
/// `src/docs/reference/metrics.md`, and a test checks that the page matches the code.
@NullMarked
package io.murmur.metrics;

import org.jspecify.annotations.NullMarked;
