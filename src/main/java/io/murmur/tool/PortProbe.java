package io.murmur.tool;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks in advance whether a port can be bound.
public final class PortProbe {

    private PortProbe() {}

    /// Why the port cannot be bound; null if it can.
    ///
    /// @param host an address of this machine
    public static @Nullable String obstacle(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Like nodes do: ignore remaining connections of a node that has just stopped.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return null;
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), e.toString());
        }
    }
}
