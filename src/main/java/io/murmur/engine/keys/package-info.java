/// Implements the commands that work on keys of any type. Start at [KeyCommands].
@NullMarked
package io.murmur.engine.keys;

import org.jspecify.annotations.NullMarked;
