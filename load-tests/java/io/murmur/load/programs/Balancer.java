package io.murmur.load.programs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A TCP load balancer for one program. It forwards each connection to the next node that accepts it, and never
/// changes or retries a command.
///
/// It records error replies (which libraries may hide), the jobs that workers pop, and the connections that a killed
/// node had.
final class Balancer implements AutoCloseable {
    // These patterns are matched against the data of one read. Commands and replies this short arrive in one piece.
    private static final Pattern POP = Pattern.compile("(?i)\r\n(BRPOP|B?LPOP|B?LMOVE)\r\n");
    private static final Pattern QUIT = Pattern.compile("(?i)\r\nQUIT\r\n");
    private static final Pattern JOB = Pattern.compile("job-\\d+");
    private static final Pattern ERROR = Pattern.compile("(?:^|\r\n)-([A-Z]{3,} [ -~]{1,320})");
    private static final int BUFFER_BYTES = 16_384;

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<InetSocketAddress> nodes;
    private final Consumer<String> notes;
    private final AtomicInteger next = new AtomicInteger();

    Balancer(List<InetSocketAddress> nodes, Consumer<String> notes) throws IOException {
        this.nodes = nodes;
        this.notes = notes;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException e) {
            // The server socket was closed.
            return;
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket node = connect(next.getAndIncrement(), nodes.size())) {
            var isPopping = new AtomicBoolean();
            var hasLeft = new AtomicBoolean();
            Thread.ofVirtual().start(() -> {
                boolean hasClientEnded = pass(client, node, request -> {
                    isPopping.set(POP.matcher(request).find());
                    hasLeft.set(QUIT.matcher(request).find());
                });
                hasLeft.set(hasClientEnded);
                endOutput(node);
            });
            boolean hasNodeEnded = pass(node, client, reply -> {
                if (isPopping.getAndSet(false)) {
                    JOB.matcher(reply).results().limit(1).forEach(job -> notes.accept("popped " + job.group()));
                }
                ERROR.matcher(reply).results().forEach(error -> notes.accept("refused " + error.group(1)));
            });
            if (hasNodeEnded && !hasLeft.get()) {
                notes.accept(isPopping.get() ? "cut pop" : "cut");
            }
        } catch (IOException e) {
            // No node accepts connections. Closing the client's connection passes that on.
            return;
        }
    }

    private Socket connect(int turn, int tries) throws IOException {
        InetSocketAddress node = nodes.get(turn % nodes.size());
        try {
            return new Socket(node.getAddress(), node.getPort());
        } catch (IOException e) {
            if (tries == 1) {
                throw e;
            }
            return connect(turn + 1, tries - 1);
        }
    }

    /// Copies bytes until one side closes its connection.
    ///
    /// @return whether that side is `from`
    private static boolean pass(Socket from, Socket to, Consumer<String> seen) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            to.setTcpNoDelay(true);
            for (int count = read(from, buffer); count > 0; count = read(from, buffer)) {
                seen.accept(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                to.getOutputStream().write(buffer, 0, count);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static int read(Socket from, byte[] buffer) {
        try {
            return from.getInputStream().read(buffer);
        } catch (IOException e) {
            return -1;
        }
    }

    private static void endOutput(Socket socket) {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            // The socket is closed already.
            return;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
