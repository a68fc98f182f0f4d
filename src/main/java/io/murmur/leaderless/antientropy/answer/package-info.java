/// Answers the requests of exchanges, without any state about who asked for what.
///
/// An answer takes two steps, since it needs two sources. The lanes know clocks and Merkle trees, read between two
/// batches ([LaneSurveyor]). The table contains the rows ([Holdings]). [Responder] is the entry.
///
/// Invariants: a clock is sent only with rows that are at least as new. An object with a wrong checksum is never sent,
/// and its event is not reported as looked up.
@NullMarked
package io.murmur.leaderless.antientropy.answer;

import org.jspecify.annotations.NullMarked;
