/// Counters: numbers that can be incremented on all sides of a network partition without losing increments.
///
/// Entry classes: [io.murmur.leaderless.value.type.counter.CounterAdd] for the changes that clients make, and
/// [io.murmur.leaderless.value.type.counter.CounterView] for what readers see. [io.murmur.leaderless.value.Totals]
/// records the superseded increments.
@NullMarked
package io.murmur.leaderless.value.type.counter;

import org.jspecify.annotations.NullMarked;
