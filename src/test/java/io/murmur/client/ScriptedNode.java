package io.murmur.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A fake single-node cluster whose replies the test chooses. Its default namespace uses `raft`, and the namespace
/// `active` is leaderless.
final class ScriptedNode implements AutoCloseable {

    /// A special reply that makes the node close the connection.
    static final String HANG_UP = "";

    /// The options of a URL for a machine that may be busy.
    static final String LONG_TIMEOUTS = "?timeout=90s&connect-timeout=60s&silence=60s";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<List<String>> received = new CopyOnWriteArrayList<>();
    private final Function<List<String>, @Nullable String> script;
    private volatile boolean readsStale;
    private volatile boolean isCutOff;

    /// @param script receives a command without its `KV.ONCE` prefix, and returns the bytes of the reply, or null
    ///     for the default reply
    ScriptedNode(Function<List<String>, @Nullable String> script) throws IOException {
        this.script = script;
        Thread.startVirtualThread(this::accept);
    }

    /// Makes the node support local reads, with `reads = stale` in its default namespace.
    void readsStale() {
        readsStale = true;
    }

    /// Makes the node report a second member that it cannot reach, or stops that.
    void cutOff(boolean isCut) {
        isCutOff = isCut;
    }

    MurmurClient connect(String options) {
        return MurmurClient.connect("murmur://" + address() + LONG_TIMEOUTS + options);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /// Returns how many times the node has received a command.
    long count(String... words) {
        return received.stream()
                .filter(command -> Collections.indexOfSubList(command, List.of(words)) == 0)
                .count();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                sockets.add(socket);
                Thread.startVirtualThread(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (String header = in.readLine(); header != null; header = in.readLine()) {
                String reply = replyTo(wordsOf(in, Integer.parseInt(header.substring(1))));
                if (reply.equals(HANG_UP)) {
                    return;
                }
                socket.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException closed) {
            // The client has disconnected.
        }
    }

    private static List<String> wordsOf(BufferedReader in, int count) throws IOException {
        List<String> words = new ArrayList<>();
        while (words.size() < count) {
            in.readLine();
            words.add(in.readLine());
        }
        return words.getFirst().equals("KV.ONCE") ? words.subList(4, count) : words;
    }

    private String replyTo(List<String> command) {
        received.add(command);
        return Objects.requireNonNullElse(
                script.apply(command), command.getFirst().equals("KV.TOPOLOGY") ? topology() : "+OK\r\n");
    }

    private String topology() {
        String features = readsStale ? "*2 +sequenced-once +local-reads" : "*1 +sequenced-once";
        String others = isCutOff ? "*2 %5 +name +n2 +host +127.0.0.1 +port :0 +zone +a +reachable :0" : "*1";
        return ("%6 +cluster +one +epoch :1 +features " + features + " +replicas *1 *1 :0 +nodes " + others
                        + " %5 +name +n1 +host +127.0.0.1 +port :" + server.getLocalPort() + " +zone +a +reachable :1"
                        + " +namespaces *2 %5 +name +default +protocol +raft +conflict +siblings +leaders *1 :0"
                        + " +stale-reads :" + (readsStale ? 1 : 0)
                        + " %4 +name +active +protocol +active +conflict +siblings +leaders *0 ")
                .replace(" ", "\r\n");
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
