/// Hashes. Entry: [HashCommands]; [Hash] is how they are stored.
@NullMarked
package io.murmur.engine.hash;

import org.jspecify.annotations.NullMarked;
