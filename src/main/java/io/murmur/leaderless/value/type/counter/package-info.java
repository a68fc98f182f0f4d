/// Counters: numbers that can be incremented on all sides of a network partition without losing increments.
///
/// [io.murmur.leaderless.value.type.counter.CounterAdd] is the change that clients make, and
/// [io.murmur.leaderless.value.type.counter.CounterView] computes the number that readers see.
/// [io.murmur.leaderless.value.Totals] records the increments that have been superseded.
@NullMarked
package io.murmur.leaderless.value.type.counter;

import org.jspecify.annotations.NullMarked;
