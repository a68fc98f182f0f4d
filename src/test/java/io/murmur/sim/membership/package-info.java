/// Simulates membership from one seed. The faults are message loss, delay and duplication, late messages, one-way
/// network partitions, restarts, pauses, wrong clocks, wrong settings and a copied data directory. Start reading at
/// [MembershipSimulation].
@NullMarked
package io.murmur.sim.membership;

import org.jspecify.annotations.NullMarked;
