/// Tests of the timers of self-repair.
@NullMarked
package io.murmur.cluster.selfrepair;

import org.jspecify.annotations.NullMarked;
