/// Checks histories for linearizability. A history is linearizable if some order of its operations gives every client
/// the reply that it received, with each operation taking effect between its request and its reply.
///
/// A history is a list of [Operation]s, from a simulation or from real processes. [LinearizabilityChecker] splits it
/// into groups of keys that no operation connects, and searches for an order of each group. The semantics of commands
/// come from [io.murmur.engine.Engine], so this package does not reimplement them.
///
/// Sources: J. Wing and C. Gong, "Testing and verifying concurrent objects", 1993; G. Lowe, "Testing for
/// linearizability", 2017.
@NullMarked
package io.murmur.lab.linear;

import org.jspecify.annotations.NullMarked;
