package io.murmur.load.target;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.lab.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class PortsTest {

    /// The other instance shares only the kernel with `Ports`, like one in another JVM.
    @Test
    void portStaysReservedBeforeAndAfterItsUse() throws IOException {
        int port = Ports.free(1).getFirst();
        try (FreePorts other = new FreePorts()) {
            assertFalse(other.reserve(port));
            try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertEquals(port, server.getLocalPort());
            }
            assertFalse(other.reserve(port));
        }
    }

    @Test
    void doesNotReserveThePortOfAnotherServer() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                FreePorts ports = new FreePorts()) {
            assertFalse(ports.reserve(server.getLocalPort()));
        }
    }
}
