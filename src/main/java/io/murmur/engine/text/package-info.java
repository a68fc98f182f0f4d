/// Implements the commands for strings, including counters and HyperLogLogs. Start at [TextCommands].
@NullMarked
package io.murmur.engine.text;

import org.jspecify.annotations.NullMarked;
