package io.murmur.examples.foldersync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/// A proxy that gives a client access to only one node, and counts the client's traffic.
///
/// The proxy forwards connections to that node, and removes the ports from the replies to `KV.TOPOLOGY`. The client
/// then knows no address except its seed. Such a reply is small and is the only reply on its connection, so it
/// arrives in one piece.
final class LocalNetwork implements AutoCloseable {
    final AtomicLong bytes = new AtomicLong();
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    LocalNetwork(int nodePort) throws IOException {
        Thread.ofPlatform().daemon().start(() -> accept(nodePort));
    }

    String url() {
        return "murmur://127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(int nodePort) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort);
                Thread.ofPlatform().daemon().start(() -> relay(client, node));
                Thread.ofPlatform().daemon().start(() -> relay(node, client));
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    private void relay(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[1 << 16];
            for (int count = from.getInputStream().read(buffer);
                    count > 0;
                    count = from.getInputStream().read(buffer)) {
                bytes.addAndGet(count);
                String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                to.getOutputStream()
                        .write(text.replaceAll("port\r\n:\\d+", "port\r\n:0").getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
