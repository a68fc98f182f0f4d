/// Implements the set commands. Start at [SetCommands]. [Members] defines how a set is stored.
@NullMarked
package io.murmur.engine.set;

import org.jspecify.annotations.NullMarked;
