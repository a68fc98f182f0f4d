/// Runs Murmur's Java client beside the cluster client of Lettuce, on real nodes.
///
/// [ClientFaults] (`load-tests/run client-faults`) counts increments under faults, and [Ledger] checks each of them.
/// [ClientCompare] (`load-tests/run client-compare`) measures [Throughput], [PipelineRates], and the [Staleness] of the
/// near cache. [ClientQueue] (`load-tests/run client-faults queue`) kills nodes and workers under a job queue.
@NullMarked
package io.murmur.load.javaclient;

import org.jspecify.annotations.NullMarked;
