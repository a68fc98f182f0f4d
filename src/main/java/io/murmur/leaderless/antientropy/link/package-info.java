/// Carries leaderless writes between linked clusters. The entry point is [LinkMachine], and the design is in
/// `src/docs/internals/links.md`.
///
/// In each cluster, a partition's first reachable replica is its *gateway*.
///
/// ```
/// gateway                                    gateway of the other cluster
///   a write of this cluster is durable
///   Unpushed(number, partitions) ---------->  reads its clocks of these partitions
///          <-------------------- SendDeltas   requests the events beyond them
///   DeltasSent ---------------------------->  stores them, then adds them to its clocks
///          <------------- PullEnded(number)   and lets its local replicas fetch them
/// ```
///
/// The last request for each partition then *stands* (`StandingFetches`). At the next write, the gateway answers it
/// again, and sends that page with the announcement. The receiver checks that it has the events that the page assumes,
/// and requests whatever is missing. A cluster below the feature level 20 gets only the form above.
///
/// ```
///   Offered(partitions, clocks, page) ----->  runs the same pull, whose first request the page answers
///          <------------- PullEnded(number)
/// ```
///
/// No timeout makes a page cross twice. A request is retried only after a later one has been answered
/// (`RequestSender`), and a resent announcement carries no page. Pages shrink on a slow link, which keeps its queue
/// short (`PageSize`).
///
/// A gateway queues only partition numbers, not writes. If two nodes both act as the gateway, the only effect is
/// that some writes are sent twice. The announcer and the fetch queue are those of
/// [io.murmur.leaderless.antientropy.pull].
@NullMarked
package io.murmur.leaderless.antientropy.link;

import org.jspecify.annotations.NullMarked;
