/// Tests real nodes under load while networks, processes, clocks and disks fail (`load-tests/run fault-test`).
///
/// No acknowledged write may be lost, and no deleted value may come back. Both sides of a network partition must
/// serve clients, and the replicas must agree again afterwards. This covers the guarantees of durability, quorum
/// reads, superseding writes, convergence, deletes that stay deleted, and availability.
///
/// Start reading at [FaultTest]. [FaultDrill] injects the faults of `load.scene` one after another.
@NullMarked
package io.murmur.load.fault;

import org.jspecify.annotations.NullMarked;
