/// Sorted sets. Entry: [SortedSetCommands]; [Ranking] is how they are stored.
@NullMarked
package io.murmur.engine.sortedset;

import org.jspecify.annotations.NullMarked;
