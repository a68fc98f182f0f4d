/// The data types of leaderless keys, each in its own package. These packages contain all rules of replicas and
/// coordinators that depend on the type of a key, as pure functions on objects.
///
/// A new type needs a package and two lines in [io.murmur.leaderless.value.type.DataTypes]. The package contains:
///
/// - the [io.murmur.leaderless.value.Part] that an event adds to a key, with its encoding and its view for readers;
/// - a [io.murmur.leaderless.value.change.TypeChange] for each kind of change.
///
/// Plain values, deletes and expiries apply to keys of every type, and are in
/// [io.murmur.leaderless.value.change.Mutation].
@NullMarked
package io.murmur.leaderless.value.type;

import org.jspecify.annotations.NullMarked;
