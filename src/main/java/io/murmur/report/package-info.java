/// Collects what a node shows to operators and clients: its status, the load, the topology, the last backup, key
/// listings and blocked transactions. The entry point is [NodeReport].
@NullMarked
package io.murmur.report;

import org.jspecify.annotations.NullMarked;
