/// Checkers for size limits and eviction in leaderless namespaces.
@NullMarked
package io.murmur.sim.check.eviction;

import org.jspecify.annotations.NullMarked;
