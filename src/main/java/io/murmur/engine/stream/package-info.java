/// Streams with consumer groups. Entry: [StreamCommands]. [Section] says how they are stored.
@NullMarked
package io.murmur.engine.stream;

import org.jspecify.annotations.NullMarked;
