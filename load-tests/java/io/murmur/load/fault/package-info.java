/// Tests real nodes under load while networks, processes, clocks and disks fail. No acknowledged write is lost,
/// and no deleted value comes back. Both sides of a network partition serve clients, and replicas agree again
/// afterwards (guarantees: durability, quorum reads, superseding writes, convergence, deletes stay deleted,
/// availability).
///
/// [FaultDrill] carries out the faults of `load.scene` one after the other. Entry: [FaultTest].
@NullMarked
package io.murmur.load.fault;

import org.jspecify.annotations.NullMarked;
