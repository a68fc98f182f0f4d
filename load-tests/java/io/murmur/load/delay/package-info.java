/// Checks whether the latency breakdown is right, and measures its cost.
///
/// Commands: `load-tests/delay-check`, `load-tests/delay-cost`.
@NullMarked
package io.murmur.load.delay;

import org.jspecify.annotations.NullMarked;
