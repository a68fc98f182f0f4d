/// Collections: sets, hashes and sorted sets. All consist of named elements. Elements of hashes and sorted sets can
/// also be counters.
///
/// Entry classes: [io.murmur.leaderless.value.type.collection.ElementChange] for the changes that clients make, and
/// [io.murmur.leaderless.value.type.collection.CollectionView] for what readers see. Elements of different replicas are
/// merged in [io.murmur.leaderless.value.ObjectMerge].
@NullMarked
package io.murmur.leaderless.value.type.collection;

import org.jspecify.annotations.NullMarked;
