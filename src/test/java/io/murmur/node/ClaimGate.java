package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Forwards connections to a node, but holds `KV.LINK SOURCE` or its reply until the test opens the gate.
final class ClaimGate implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final CountDownLatch held = new CountDownLatch(1);
    private final CountDownLatch opened = new CountDownLatch(1);
    private final int nodePort;
    private final boolean holdsReply;

    private ClaimGate(int nodePort, boolean holdsReply) throws IOException {
        this.nodePort = nodePort;
        this.holdsReply = holdsReply;
        Thread.startVirtualThread(this::acceptAll);
    }

    static ClaimGate holdingRequest(int nodePort) throws IOException {
        return new ClaimGate(nodePort, false);
    }

    static ClaimGate holdingReply(int nodePort) throws IOException {
        return new ClaimGate(nodePort, true);
    }

    String url() {
        return "redis://127.0.0.1:" + server.getLocalPort();
    }

    void awaitClaim() throws InterruptedException {
        assertTrue(held.await(1, TimeUnit.MINUTES), "no claim has arrived");
    }

    void open() {
        opened.countDown();
    }

    private void acceptAll() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> forward(client));
            }
        } catch (IOException _) {
            // The gate is closed.
        }
    }

    /// Connects only after the first request, so that a held request reaches a node that has restarted meanwhile.
    private void forward(Socket client) {
        try (client) {
            byte[] request = readSome(client);
            boolean isClaim = new String(request, StandardCharsets.ISO_8859_1).contains("SOURCE");
            holdIf(isClaim && !holdsReply);
            try (Socket node = new Socket(server.getInetAddress(), nodePort)) {
                node.getOutputStream().write(request);
                Thread.startVirtualThread(() -> copy(client, node));
                byte[] reply = readSome(node);
                holdIf(isClaim && holdsReply);
                client.getOutputStream().write(reply);
                copy(node, client);
            }
        } catch (IOException | InterruptedException _) {
            // The client sees that its connection ends.
        }
    }

    private void holdIf(boolean isDue) throws InterruptedException {
        if (isDue) {
            held.countDown();
            opened.await();
        }
    }

    private static byte[] readSome(Socket from) throws IOException {
        byte[] buffer = new byte[4096];
        return Arrays.copyOf(buffer, Math.max(0, from.getInputStream().read(buffer)));
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        open();
        server.close();
    }
}
