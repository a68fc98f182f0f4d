/// `murmur lab`: measures each protocol on real nodes over a simulated network, injects faults, and recommends one.
///
/// Entry: [LabCommand]. A [Lab] starts the nodes and runs the [Measurements] and then each [FaultScene]. The result is
/// a [LabResult], which [LabText] and [LabPage] show.
@NullMarked
package io.murmur.cli.lab;

import org.jspecify.annotations.NullMarked;
