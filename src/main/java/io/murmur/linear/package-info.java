/// Linearizability of histories: whether one order of all operations, each between its sending and its answer, gives
/// every client the answer that it got.
///
/// A history is a list of [Operation]s, from a simulation or from real processes.
/// [LinearizabilityChecker] splits it into groups of keys that never meet in one operation and searches an order for
/// each. What a command answers is said by [io.murmur.engine.Engine] alone, so nothing here knows a command.
///
/// Sources: J. Wing and C. Gong, "Testing and verifying concurrent objects", 1993; G. Lowe, "Testing for
/// linearizability", 2017.
@NullMarked
package io.murmur.linear;

import org.jspecify.annotations.NullMarked;
