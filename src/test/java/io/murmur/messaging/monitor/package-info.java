/// Tests of the lines of `MONITOR`, and of their way between nodes.
@NullMarked
package io.murmur.messaging.monitor;

import org.jspecify.annotations.NullMarked;
