package io.murmur.watch;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.load.target.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortWatchTest {

    @Test
    void detectsThatListenerHasClosed() throws Exception {
        String host = InetAddress.getLoopbackAddress().getHostAddress();
        int port = Ports.free(1).getFirst();
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getByName(host))) {
            assertFalse(PortWatch.isFree(host, port));
        }
        // A child process that another test is starting may hold the socket for a moment.
        await("the port is free", () -> PortWatch.isFree(host, port));
    }
}
