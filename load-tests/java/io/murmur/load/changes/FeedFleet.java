package io.murmur.load.changes;

import io.murmur.lab.probe.Waits;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Three nodes, a backup target, and the commands that use it.
final class FeedFleet implements AutoCloseable {

    final MurmurFleet nodes;
    private final List<Integer> plainPorts = Ports.free(3);
    private final Path program;
    private final Path folder;

    /// @param namespaces the content of `murmur.namespaces`
    FeedFleet(Path program, Path folder, String namespaces) throws IOException, InterruptedException {
        this.program = program;
        this.folder = Files.createDirectories(folder);
        this.nodes = new MurmurFleet(
                program, folder, Map.of(), "murmur.namespaces { default.protocol = raft, " + namespaces + " }\n");
        try {
            for (int node = 0; node < nodes.size(); node++) {
                nodes.configure(node, "murmur.ports.single = " + plainPorts.get(node) + "\n");
                nodes.start(node);
            }
            for (int node = 0; node < nodes.size(); node++) {
                awaitServing(node);
            }
        } catch (IOException | InterruptedException failure) {
            nodes.close();
            throw failure;
        }
    }

    void awaitServing(int node) throws IOException, InterruptedException {
        Waits.until(() -> {
            try (RedisConnection connection = connect(node)) {
                return connection.call("GET", "probe") instanceof Reply.Failure failure ? failure.text() : null;
            } catch (IOException refused) {
                return refused.toString();
            }
        });
    }

    RedisConnection connect(int node) throws IOException {
        return new RedisConnection(plainPorts.get(node));
    }

    static Reply call(RedisConnection connection, String... words) throws IOException {
        Reply reply = connection.call(words);
        if (reply instanceof Reply.Failure failure) {
            throw new IOException(words[0] + " has failed: " + failure.text());
        }
        return reply;
    }

    String target() {
        return folder.resolve("backups").toString();
    }

    /// Starts `murmur` with these arguments and the addresses of all nodes. Its output is appended to [#output].
    Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        IntStream.range(0, nodes.size()).forEach(node -> command.add("--address=" + nodes.httpServer(node)));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()))
                .start();
    }

    void run(String... arguments) throws IOException, InterruptedException {
        Process process = start(arguments);
        if (!process.waitFor(10, TimeUnit.MINUTES) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException("murmur " + String.join(" ", arguments) + " has failed; see " + output());
        }
    }

    Path output() {
        return folder.resolve("commands.log");
    }

    @Override
    public void close() {
        nodes.close();
    }
}
