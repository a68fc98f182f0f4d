package io.murmur.client.internal.net;

import io.murmur.client.internal.routing.Address;
import io.murmur.client.internal.routing.Command;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// The settings for opening connections.
///
/// @param handshake the commands that are sent first on each connection, all of which must succeed
/// @param tracksKeys whether shared connections request invalidations for the near cache
/// @param tls creates the TLS engine for a node, or null if TLS is off
public record ConnectionSettings(
        List<Command> handshake,
        boolean tracksKeys,
        @Nullable Function<Address, SSLEngine> tls,
        int connectTimeoutMillis) {}
