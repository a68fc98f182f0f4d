package io.murmur.cli.migrate;

import io.murmur.transport.redis.Resp;
import io.murmur.transport.redis.RespReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;

/// A proxy in front of a local Redis server that rewrites commands. A command is represented as its words joined by
/// spaces.
public final class RewritingProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final UnaryOperator<String> rewrite;

    public RewritingProxy(int port, UnaryOperator<String> rewrite) throws IOException {
        this.rewrite = rewrite;
        Thread.startVirtualThread(() -> accept(port));
    }

    public String url() {
        return "redis://127.0.0.1:" + listener.getLocalPort();
    }

    private void accept(int port) {
        try {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Thread.startVirtualThread(() -> forwardCommands(client, server));
                Thread.startVirtualThread(() -> forwardReplies(server, client));
            }
        } catch (IOException _) {
            // The proxy was closed.
        }
    }

    private void forwardCommands(Socket client, Socket server) {
        try (OutputStream out = server.getOutputStream()) {
            for (RespReader in = new RespReader(client.getInputStream()); !listener.isClosed(); ) {
                List<String> words =
                        Resp.elements(in.readReply()).stream().map(Resp::text).toList();
                out.write((rewrite.apply(String.join(" ", words)) + "\r\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    private static void forwardReplies(Socket server, Socket client) {
        try (client) {
            server.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
