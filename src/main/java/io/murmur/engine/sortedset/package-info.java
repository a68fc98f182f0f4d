/// Implements the sorted set commands. Start at [SortedSetCommands]. [Ranking] defines how a sorted set is stored.
@NullMarked
package io.murmur.engine.sortedset;

import org.jspecify.annotations.NullMarked;
