/// Passive synchronisation: what was written on one replica and not sent to the others is fetched by them, by clocks.
///
/// ```
/// writer                                    another replica
///   written, durable, answered
///   Unpushed(number, partitions) ---------->  own clocks of these partitions
///          <------------------- SendMissing   what is beyond them
///   MissingSent ---------------------------->  stored, and only then added to the clocks
///          <-------------------- Pulled(number)
///   next, if more was written meanwhile
/// ```
///
/// One telling is open per peer, and the next holds all that was written until the last was fetched: nobody waits
/// while little is written, and where much is, each round carries it all. A telling is repeated until it is confirmed;
/// what a writer has forgotten to tell, because it stopped, exchanges find ([io.murmur.leaderless.antientropy]).
///
/// Source: `src/docs/design-replication.md`, "Asynchronous namespaces"; Petersen et al., "Flexible Update Propagation
/// for Weakly Consistent Replication" (SOSP 1997), for pulling by clocks. Invariant: an event is added to a clock only
/// when it is stored here ([io.murmur.leaderless.antientropy.ClockCatchUp]). Entry: [PullMachine]. What is not here:
/// the write itself (`leaderless.operation`).
@NullMarked
package io.murmur.leaderless.antientropy.pull;

import org.jspecify.annotations.NullMarked;
