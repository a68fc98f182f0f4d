/// Checks that the latency breakdown of `KV.DELAYS` is correct (`load-tests/run delay-tracing`), and measures its
/// cost (`load-tests/run tracing-cost`).
@NullMarked
package io.murmur.load.delay;

import org.jspecify.annotations.NullMarked;
