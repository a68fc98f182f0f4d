/// Implements the commands that read and write single bits and bit fields in a string. Start at [BitCommands].
@NullMarked
package io.murmur.engine.bits;

import org.jspecify.annotations.NullMarked;
