/// The lab measures each protocol on real nodes over a simulated network, injects faults, and recommends a protocol.
///
/// Start with [Lab], which starts the nodes and runs the [Measurements] and then each [FaultScenario] and
/// [Experiment]. The result is a [LabResult], which [LabText] and [LabPage] display.
///
/// The subpackages also serve `murmur dev` and its playground. The commands and their options are in `io.murmur.cli`.
@NullMarked
package io.murmur.lab;

import org.jspecify.annotations.NullMarked;
