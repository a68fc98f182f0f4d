/// Simulates the bootstrap of clusters. The production core runs in virtual time from one seed. The faults are lost,
/// duplicated and late messages, crashes at each step, lost data directories and wrong configurations.
///
/// Start reading at [BootstrapSimulation]. It records a list of [Fact]s, which the checkers evaluate.
@NullMarked
package io.murmur.sim.bootstrap;

import org.jspecify.annotations.NullMarked;
