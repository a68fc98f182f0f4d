package io.murmur.backup.aws;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTP proxy on loopback. It forwards every request and every tunnel to one port on loopback, whatever host the
/// client asks for.
public final class MockProxy implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
    private final List<String> heads = new CopyOnWriteArrayList<>();
    private final int targetPort;
    private final String requiredText;

    /// @param requiredText a text that the head of a request must contain, such as the encoded password
    public MockProxy(int targetPort, String requiredText) throws IOException {
        this.targetPort = targetPort;
        this.requiredText = requiredText;
        Thread.startVirtualThread(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// Returns the request line and the headers of the first request on each connection.
    public List<String> heads() {
        return List.copyOf(heads);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket target = new Socket(LOOPBACK, targetPort)) {
            String head = readHead(client.getInputStream());
            heads.add(head);
            if (!head.contains(requiredText)) {
                write(client, "HTTP/1.1 407 Password\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
                return;
            } else if (head.startsWith("CONNECT ")) {
                write(client, "HTTP/1.1 200 OK\r\n\r\n");
            } else {
                write(target, head);
            }
            Thread.startVirtualThread(() -> copy(target, client));
            copy(client, target);
        } catch (IOException closed) {
            // The client reports the failure.
        }
    }

    private static String readHead(InputStream input) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = input.read();
            if (next < 0) {
                throw new IOException("the request is incomplete");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException closed) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
