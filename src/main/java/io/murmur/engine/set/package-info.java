/// Sets. Entry: [SetCommands]; [Members] is how they are stored.
@NullMarked
package io.murmur.engine.set;

import org.jspecify.annotations.NullMarked;
