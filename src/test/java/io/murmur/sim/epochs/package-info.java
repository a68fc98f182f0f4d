/// Stewards and an operator for simulations in which replicas move.
@NullMarked
package io.murmur.sim.epochs;

import org.jspecify.annotations.NullMarked;
