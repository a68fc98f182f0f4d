package io.murmur.watch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/// Checks whether this process still listens on its ports. Pekko does not report when one of its own listeners fails.
public final class PortWatch {

    private PortWatch() {}

    /// Returns whether no process listens on a port. The check tries to bind the port.
    ///
    /// @param host an address of this machine
    public static boolean isFree(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Ignore leftover connections of a listener that has been closed.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
