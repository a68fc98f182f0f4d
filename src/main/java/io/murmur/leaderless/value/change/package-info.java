/// The changes that clients make to a key, and the rules for plain values, deletes and expiries.
///
/// Start with [io.murmur.leaderless.value.change.Mutation]. The rules of all other data types are in
/// `leaderless.value.type`. `leaderless.replica` decides whether a write is accepted.
@NullMarked
package io.murmur.leaderless.value.change;

import org.jspecify.annotations.NullMarked;
