package io.murmur.load.programs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A program that executes the drill's requests with its library. It connects to the drill, and sends three lines: the
/// library's title in the manual, the names of its calls, and the names of its stores. Then it replies to each request
/// with `ok WORDS` or `error TEXT`. The word `-` stands for no value.
///
/// | request | action |
/// |---|---|
/// | `call NAME KEY` | tests one call of the library on new keys that begin with `KEY` |
/// | `STORE create VALUE KEY...` | adds entries, and returns their keys. A session store chooses its own keys |
/// | `STORE update VALUE KEY`, `STORE read KEY...`, `STORE delete KEY...` | as named |
/// | `cache clear` | deletes all entries of that store |
/// | `counters count KEY`, `counters total KEY` | adds one to a counter; reads it |
/// | `events create USER`, `events read USER` | adds a session that expires; returns whether its event has arrived |
final class LibraryClient implements AutoCloseable {
    private static final int INSTALL_SECONDS = 600;
    private static final int REPLY_MILLIS = 120_000;

    /// The result of a request.
    ///
    /// @param error what the library has reported, or null after a success
    /// @param cuts the number of connections that a node closed meanwhile. The library may have resent a command
    ///     after each.
    /// @param isRefused whether a node asked for `conditions = best-effort`, even if the library hid that
    record Reply(List<String> words, @Nullable String error, int cuts, boolean isRefused) {}

    private final RunningProgram program;
    private final Socket socket;
    private final BufferedReader replies;
    private final String title;
    private final List<String> calls;
    private final List<String> stores;

    /// Starts the program, and waits until it takes requests.
    ///
    /// @param nodes the nodes of its load balancer
    LibraryClient(Program name, List<InetSocketAddress> nodes, Path folder) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
            program =
                    new RunningProgram(name, nodes, Map.of("DRILL", List.of(address)), Files.createDirectories(folder));
            socket = accept(server, program);
        }
        socket.setSoTimeout(REPLY_MILLIS);
        replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        title = readLine();
        calls = wordsOf(readLine());
        stores = wordsOf(readLine());
    }

    private static Socket accept(ServerSocket server, RunningProgram program) throws IOException {
        program.await("version", 1, INSTALL_SECONDS);
        if (!program.failures().isEmpty()) {
            program.close();
            throw new IOException(program.failures().getFirst());
        }
        server.setSoTimeout(REPLY_MILLIS);
        try {
            return server.accept();
        } catch (IOException e) {
            program.close();
            throw new IOException("the program takes no requests:\n" + program.logTail(), e);
        }
    }

    private static List<String> wordsOf(String line) {
        return Stream.of(line.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private String readLine() throws IOException {
        String line = replies.readLine();
        if (line == null) {
            throw new IOException("the program has ended:\n" + program.logTail());
        }
        return line;
    }

    String title() {
        return title;
    }

    String version() {
        return program.evidence().of("version").getFirst();
    }

    List<String> calls() {
        return calls;
    }

    List<String> stores() {
        return stores;
    }

    /// Returns the number of connections that nodes have closed.
    int cuts() {
        return program.evidence().count("cut");
    }

    Reply ask(String store, String verb, List<String> words) throws IOException {
        int notesBefore = program.evidence().lines().size();
        String request = store + " " + verb + " " + String.join(" ", words);
        socket.getOutputStream().write((request.strip() + "\n").getBytes(StandardCharsets.UTF_8));
        String line = readLine();
        List<String> notes = program.evidence().lines();
        var meanwhile = new Evidence(notes.subList(notesBefore, notes.size()));
        boolean isOk = line.startsWith("ok");
        return new Reply(
                isOk ? wordsOf(line.substring("ok".length())) : List.of(),
                isOk ? null : line,
                meanwhile.count("cut"),
                meanwhile.of("refused").stream().anyMatch(error -> error.contains("best-effort")));
    }

    @Override
    public void close() throws IOException {
        socket.close();
        program.close();
    }
}
