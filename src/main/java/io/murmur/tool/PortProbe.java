package io.murmur.tool;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Checks whether a TCP port is free, before a server is started on it.
///
/// A listening socket can keep its port for a moment after `close` has returned. A child process that another thread
/// is starting inherits all descriptors, and closes them only when it gets to run.
public final class PortProbe {

    private static final long RELEASE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private PortProbe() {}

    /// Returns the reason why the port cannot be bound, or null if it can be bound.
    ///
    /// @param host an address of this machine
    public static @Nullable String bindError(String host, int port) {
        // This socket never listens, so on Linux an inherited copy of it does not block the port.
        try (Socket socket = new Socket()) {
            // Nodes set this option too. It ignores the lingering connections of a node that has just stopped.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return null;
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), e.toString());
        }
    }

    /// Waits until a loopback port is free, after this process has closed its listener. If another program has taken
    /// the port, this returns after a few seconds, and the next attempt to bind it reports the error.
    public static void awaitRelease(int port) {
        String host = InetAddress.getLoopbackAddress().getHostAddress();
        long start = System.nanoTime();
        while (bindError(host, port) != null && System.nanoTime() - start < RELEASE_NANOS_MAX) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
