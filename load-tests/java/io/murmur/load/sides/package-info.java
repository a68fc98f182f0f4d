/// Writes with W = 1, which every side of a network partition accepts, and checks of their values after its end
/// (guarantees: durability, conflicts, convergence).
@NullMarked
package io.murmur.load.sides;

import org.jspecify.annotations.NullMarked;
