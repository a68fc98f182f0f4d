/// Makes writes with W = 1, which every side of a network partition accepts, and checks their values after the
/// partition has healed. This covers the guarantees of durability, conflicts and convergence.
@NullMarked
package io.murmur.load.sides;

import org.jspecify.annotations.NullMarked;
