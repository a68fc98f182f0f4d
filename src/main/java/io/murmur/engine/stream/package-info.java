/// Implements streams and consumer groups. Start at [StreamCommands]. [Section] describes how a stream is stored.
@NullMarked
package io.murmur.engine.stream;

import org.jspecify.annotations.NullMarked;
