package io.murmur.load.clients;

import io.murmur.load.target.Ports;
import io.murmur.resp.CommandTable;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Records the handshakes of clients: the commands that they send on each connection before they first access
/// data.
///
/// The clients talk to the servers of `HandshakeTest`, which have a store in memory, through one
/// [RecordingProxy] for each server.
final class Recorder {

    private static final Path TRANSCRIPTS = Path.of("src", "test", "resources", "scenarios", "redis");
    private static final int SERVERS = 3;
    private static final int TIMEOUT_SECONDS = 300;

    private final Path folder;
    private final CommandTable commands;

    /// @param folder the directory for the clients' standard error
    Recorder(Path folder) throws IOException {
        this.folder = folder;
        try (InputStream in = CommandTable.class.getResourceAsStream(CommandTable.RESOURCE)) {
            commands =
                    CommandTable.parse(new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /// Records one client and replaces its transcript.
    ///
    /// @return a line that describes the result
    String record(String name) throws IOException {
        List<RecordingProxy> proxies = new ArrayList<>();
        try (ServerFixture fixture =
                new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), SERVERS)) {
            for (int i = 0; i < SERVERS; i++) {
                proxies.add(new RecordingProxy(fixture.server(i).port(), commands));
            }
            List<Integer> ports = proxies.stream().map(RecordingProxy::port).toList();
            fixture.announce(ports);
            try (ClientProcess clientProcess =
                    new ClientProcess(name, ports.stream().map(Ports::loopback).toList(), folder)) {
                // By then the client has talked to every node.
                if (!clientProcess.awaitLine("passed keys", TIMEOUT_SECONDS)) {
                    return name + ": " + clientProcess.errorOutput();
                }
                return write(name, clientProcess.lines().getFirst().text().substring("client ".length()), proxies);
            }
        } finally {
            for (RecordingProxy ear : proxies) {
                ear.close();
            }
        }
    }

    private static String write(String name, String client, List<RecordingProxy> proxies) throws IOException {
        List<Conversation> heard = Conversation.different(
                proxies.stream().flatMap(ear -> ear.conversations().stream()).toList());
        if (heard.isEmpty()) {
            return name + ": accesses data without a handshake";
        }
        List<String> lines = new ArrayList<>(List.of("# " + client + ", recorded by load-tests/run clients --record."));
        for (Conversation conversation : heard) {
            if (lines.size() > 1) {
                lines.add("+");
            }
            lines.addAll(conversation.lines());
        }
        Path file = TRANSCRIPTS.resolve(name + ".txt");
        Files.write(file, lines);
        return name + ": " + file;
    }
}
