/// Simulates how nodes keep their user tables equal. Start reading at [io.murmur.sim.access.UserSimulation].
@NullMarked
package io.murmur.sim.access;

import org.jspecify.annotations.NullMarked;
