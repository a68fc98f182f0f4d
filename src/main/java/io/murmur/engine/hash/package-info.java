/// Hashes. Entry: [HashCommands]; [Hash] is how they are stored. [FieldExpiryCommands] sets when fields expire.
@NullMarked
package io.murmur.engine.hash;

import org.jspecify.annotations.NullMarked;
