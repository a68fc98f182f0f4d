/// Implements the hash commands. Start at [HashCommands]. [Hash] defines how a hash is stored, and
/// [FieldExpiryCommands] implements field expiry.
@NullMarked
package io.murmur.engine.hash;

import org.jspecify.annotations.NullMarked;
