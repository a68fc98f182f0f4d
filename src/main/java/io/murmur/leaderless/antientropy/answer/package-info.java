/// Replies to the requests of anti-entropy exchanges, without keeping any state between requests. The entry point is
/// [Responder].
///
/// A reply takes two steps, because it needs two sources. The lanes have the clocks and Merkle trees, which are read
/// between two batches ([LaneSurveyor]). The table has the rows ([Holdings]).
///
/// Invariants:
/// - A clock is sent only together with rows that are at least as new.
/// - An object with a wrong checksum is never sent, and its event is not reported as looked up.
@NullMarked
package io.murmur.leaderless.antientropy.answer;

import org.jspecify.annotations.NullMarked;
