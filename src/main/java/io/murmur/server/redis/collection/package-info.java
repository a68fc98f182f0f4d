/// Commands that read and change the elements of sets and hashes, and what they share with those of sorted sets
/// (`server.redis.sortedset`): one read of the whole key, or one change of some of its elements.
///
/// Each element is an event of its own (`src/docs/design-types.md`, "Hashes, sets and sorted sets"). Entry:
/// [io.murmur.server.redis.collection.CollectionCommands]. What is not here: commands on keys as a whole, whatever
/// they hold (`server.redis.data`), and what becomes of elements that were written on both sides of a cut
/// (`leaderless.value`).
@NullMarked
package io.murmur.server.redis.collection;

import org.jspecify.annotations.NullMarked;
