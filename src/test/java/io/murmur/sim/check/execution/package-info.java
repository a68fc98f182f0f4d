/// Checkers of commands, transactions and scripts on leaderless keys. They see no dots and no stored objects, so they
/// hold for any way in which effects are stored.
@NullMarked
package io.murmur.sim.check.execution;

import org.jspecify.annotations.NullMarked;
