/// Asynchronous replication for `passive` namespaces. A write is stored on one replica and is not sent to the others.
/// They fetch it, using their clocks to request only the missing events. The entry point is [PullMachine].
///
/// ```
/// writer                                    another replica
///   write is durable and acknowledged
///   Unpushed(number, partitions) ---------->  reads its clocks of these partitions
///          <------------------- SendMissing   requests the events beyond them
///   MissingSent ---------------------------->  stores them, then adds them to its clocks
///          <-------------------- Pulled(number)
///   next Unpushed, if there are new writes
/// ```
///
/// At most one notification per peer is pending, and the next one covers all writes that happened in the meantime.
/// Under low load a write is thus announced immediately, and under high load each round carries a large batch. A
/// notification is resent until it is confirmed. If the writer stops before it has announced a write, anti-entropy
/// finds the write ([io.murmur.leaderless.antientropy]).
///
/// Links between clusters use the same [Announcements] and [FetchQueue], with several pending announcements.
///
/// Invariant: an event is added to a clock only when it is stored on this node
/// ([io.murmur.leaderless.antientropy.ClockCatchUp]).
///
/// The design is in `src/docs/internals/replication.md`, "Asynchronous namespaces". Pulling by clocks follows Petersen
/// et al., "Flexible Update Propagation for Weakly Consistent Replication" (SOSP 1997). The write itself is in
/// `leaderless.operation`.
@NullMarked
package io.murmur.leaderless.antientropy.pull;

import org.jspecify.annotations.NullMarked;
