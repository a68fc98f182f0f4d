package io.murmur.node.watch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortWatchTest {

    @Test
    void detectsThatListenerHasClosed() throws Exception {
        String host = InetAddress.getLoopbackAddress().getHostAddress();
        int port;
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            port = listener.getLocalPort();
            assertFalse(PortWatch.isFree(host, port));
        }
        assertTrue(PortWatch.isFree(host, port));
    }
}
