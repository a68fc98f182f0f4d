/// The data types, each in a package of its own. They contain everything that replicas and coordinators decide by the
/// type of a key, as pure functions on objects.
///
/// A new type needs a package and two lines in [io.murmur.leaderless.value.type.DataTypes]. The package holds:
/// - the [io.murmur.leaderless.value.Part] that an event adds to a key, with its encoding and its view for readers;
/// - a [io.murmur.leaderless.value.change.TypeChange] for each kind of change.
///
/// Values, deletes and expiries work for every key and are in [io.murmur.leaderless.value.change.Mutation].
@NullMarked
package io.murmur.leaderless.value.type;

import org.jspecify.annotations.NullMarked;
