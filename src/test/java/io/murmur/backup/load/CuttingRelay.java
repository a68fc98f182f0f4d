package io.murmur.backup.load;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// A proxy that forwards connections to a local port. It can close a connection instead of delivering replies.
public final class CuttingRelay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger cuts = new AtomicInteger();
    private final AtomicInteger readsLeft = new AtomicInteger();
    private volatile int every;
    private volatile Consumer<String> requestListener = _ -> {};

    public CuttingRelay(int port) throws IOException {
        Thread.startVirtualThread(() -> accept(port));
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Closes a connection at the next read of replies. After that, closes one at intervals that start at `count`
    /// reads and grow by one read each time.
    public void cutEvery(int count) {
        every = count;
        readsLeft.set(1);
    }

    /// Passes the bytes of requests to `listener` before they are forwarded, with one character for each byte.
    void beforeRequests(Consumer<String> listener) {
        requestListener = listener;
    }

    public int cuts() {
        return cuts.get();
    }

    private void accept(int port) {
        try {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.startVirtualThread(() -> copy(client, server, false));
                Thread.startVirtualThread(() -> copy(server, client, true));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private void copy(Socket from, Socket to, boolean mayCut) {
        try (from;
                to) {
            byte[] buffer = new byte[1 << 16];
            for (int count = from.getInputStream().read(buffer);
                    count > 0;
                    count = from.getInputStream().read(buffer)) {
                String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                if (!mayCut) {
                    requestListener.accept(text);
                }
                // A session begins with PING, and losing its reply would test nothing.
                boolean isPong = text.equals("+PONG\r\n");
                if (mayCut && !isPong && readsLeft.decrementAndGet() == 0) {
                    readsLeft.set(every + cuts.getAndIncrement());
                    return;
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // The thread for the other direction has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
