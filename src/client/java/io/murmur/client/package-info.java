/// The Java client for Murmur. It routes each command to the best node, and retries writes so that they take effect
/// at most once. Start with `MurmurClient`.
@NullMarked
package io.murmur.client;

import org.jspecify.annotations.NullMarked;
