/// Checks that the latency breakdown of `KV.DELAYS` is correct (`load-tests/run delay-tracing`).
@NullMarked
package io.murmur.load.delay;

import org.jspecify.annotations.NullMarked;
