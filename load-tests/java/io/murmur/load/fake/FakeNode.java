package io.murmur.load.fake;

import io.murmur.tool.PortProbe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// A fake Redis server with one virtual thread for each connection. A handler maps each command to a reply in raw
/// RESP.
public final class FakeNode implements AutoCloseable {

    private final Supplier<Function<List<String>, String>> handlers;
    private final ServerSocket server;
    private final Thread acceptor;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /// @param port the port to listen on, or 0 for any free port
    public FakeNode(int port, Function<List<String>, String> handler) throws IOException {
        this(new ServerSocket(), port, handler);
    }

    /// @param server an unbound server socket, which may use TLS
    public FakeNode(ServerSocket server, int port, Function<List<String>, String> handler) throws IOException {
        this(server, port, () -> handler);
    }

    /// @param server an unbound server socket, which may use TLS
    /// @param handlers creates a separate handler for each connection
    public FakeNode(ServerSocket server, int port, Supplier<Function<List<String>, String>> handlers)
            throws IOException {
        this.handlers = handlers;
        this.server = server;
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
        acceptor = Thread.startVirtualThread(this::accept);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                open.add(socket);
                Thread.startVirtualThread(() -> serve(socket));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            Function<List<String>, String> handler = handlers.get();
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            for (List<String> command = next(in); !command.isEmpty(); command = next(in)) {
                byte[] answer = handler.apply(command).getBytes(StandardCharsets.ISO_8859_1);
                socket.getOutputStream().write(answer);
            }
        } catch (IOException | UncheckedIOException e) {
            // The client has disconnected, or this node was closed.
            open.remove(socket);
        }
    }

    /// Reads one command, or returns an empty list at the end of the stream. Lengths count characters, which equal
    /// bytes in this encoding.
    private static List<String> next(BufferedReader in) throws IOException {
        String head = in.readLine();
        List<String> words = new ArrayList<>();
        int count = head == null ? 0 : Integer.parseInt(head.substring(1));
        for (int index = 0; index < count; index++) {
            char[] word = new char[Integer.parseInt(in.readLine().substring(1))];
            int filled = 0;
            while (filled < word.length) {
                int read = in.read(word, filled, word.length - filled);
                if (read < 0) {
                    return List.of();
                }
                filled += read;
            }
            in.readLine();
            words.add(new String(word));
        }
        return List.copyOf(words);
    }

    @Override
    public void close() throws IOException {
        if (server.isClosed()) {
            return;
        }
        server.close();
        awaitAcceptor();
        PortProbe.awaitRelease(server.getLocalPort());
        for (Socket socket : open) {
            socket.close();
        }
    }

    /// Waits for the accepting thread to end, because the port is not free before that.
    private void awaitAcceptor() {
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
