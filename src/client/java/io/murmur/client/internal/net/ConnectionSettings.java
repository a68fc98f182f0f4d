package io.murmur.client.internal.net;

import io.murmur.client.internal.routing.Address;
import io.murmur.client.internal.routing.Command;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// How connections are opened.
///
/// @param handshake the commands that precede all others; each must succeed
/// @param tracks whether shared lanes ask for invalidations
/// @param tls creates the engine for a node; null without TLS
public record ConnectionSettings(
        List<Command> handshake, boolean tracks, @Nullable Function<Address, SSLEngine> tls, int connectMillis) {}
