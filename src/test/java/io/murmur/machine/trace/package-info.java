/// Tests of the latency breakdown.
@NullMarked
package io.murmur.machine.trace;

import org.jspecify.annotations.NullMarked;
