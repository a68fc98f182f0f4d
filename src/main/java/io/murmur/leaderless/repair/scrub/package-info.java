/// Scrub: reads every row of this node in the background, again and again, and reports damage.
///
/// Invariants: scrub changes no data. It respects its rate limit. A segment that was just written to does not count as
/// damaged. `leaderless.antientropy.answer` reads the rows, and `leaderless.repair.restore` repairs them.
@NullMarked
package io.murmur.leaderless.repair.scrub;

import org.jspecify.annotations.NullMarked;
