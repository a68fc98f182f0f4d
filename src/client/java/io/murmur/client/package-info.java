/// The Java client for Murmur. It routes each command to the best node, and retries writes so that they take effect
/// at most once. Start with `MurmurClient`.
///
/// The client holds no monitor while it waits for the network, so it does not pin virtual threads. System properties
/// for its copy of Netty begin with `io.murmur.client.internal.shaded.io.netty` instead of `io.netty`.
@NullMarked
package io.murmur.client;

import org.jspecify.annotations.NullMarked;
