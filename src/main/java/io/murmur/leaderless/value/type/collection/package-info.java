/// The collections: lists, sets, hashes and sorted sets. They all consist of named elements. The elements of hashes
/// and sorted sets can also be counters.
///
/// [io.murmur.leaderless.value.type.collection.ElementChange] describes the changes that clients make, and
/// [io.murmur.leaderless.value.type.collection.CollectionView] computes the elements that readers see.
/// [io.murmur.leaderless.value.ObjectMerge] merges the elements of different replicas.
@NullMarked
package io.murmur.leaderless.value.type.collection;

import org.jspecify.annotations.NullMarked;
