package io.murmur.tool;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks whether a TCP port is free, before a node is started on it.
public final class PortProbe {

    private PortProbe() {}

    /// Returns the reason why the port cannot be bound, or null if it can be bound.
    ///
    /// @param host an address of this machine
    public static @Nullable String bindError(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Nodes set this option too. It ignores the lingering connections of a node that has just stopped.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return null;
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), e.toString());
        }
    }
}
