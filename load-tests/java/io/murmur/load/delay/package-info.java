/// Checks whether the latency breakdown is right, and measures its cost.
///
/// Commands: `load-tests/run delay-tracing`, `load-tests/run tracing-cost`.
@NullMarked
package io.murmur.load.delay;

import org.jspecify.annotations.NullMarked;
