package io.murmur.cli.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.NodeStatus.RefusedProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Runs `murmur databases` against the HTTP servers of three [FakeNodeView]s.
final class DatabasesCommandTest {

    private static final NodeStatus.Databases OFF = new NodeStatus.Databases(
            false, true, List.of(new RefusedProgram("10.0.0.17", "app", "phpredis 6.0.2", 1, 12, 3)));
    private static final NodeStatus.Databases ON = new NodeStatus.Databases(true, true, List.of());

    private final ServerFixture servers = new ServerFixture();
    private final List<FakeNodeView> views = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private String output = "";

    @BeforeEach
    void open() throws IOException {
        for (int node = 0; node < 3; node++) {
            views.add(new FakeNodeView(node));
            ports.add(servers.open(views.get(node)));
        }
        for (int node = 0; node < 3; node++) {
            for (FakeNodeView view : views) {
                view.see(node, true, 5_000, "up", "127.0.0.1:" + ports.get(node));
            }
        }
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private int run(String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine line = new CommandLine(new DatabasesCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages());
        List<String> all = new ArrayList<>(List.of("--address", "127.0.0.1:" + ports.getFirst()));
        all.addAll(List.of(arguments));
        int exitCode = line.execute(all.toArray(String[]::new));
        output = out.toString();
        return exitCode;
    }

    @Test
    void listsAffectedProgramsAndEffectOfEnabling() {
        views.forEach(view -> view.databases(OFF));
        assertEquals(0, run());
        assertTrue(output.startsWith("Clients can select database 0 only."), output);
        assertTrue(output.contains("10.0.0.17") && output.contains("phpredis 6.0.2"), output);
        assertTrue(output.contains("Existing keys stay in database 0."), output);
        assertFalse(views.getFirst().databases().on());
    }

    @Test
    void enablesDatabases() {
        views.getFirst().databases(OFF);
        assertEquals(0, run("--on"), output);
        assertTrue(output.contains("are enabled on all nodes"), output);
        assertTrue(views.getFirst().databases().on());
        assertEquals(0, run(), output);
        assertTrue(output.startsWith("Clients of the plain ports can select databases 0 to 15."), output);
    }

    @Test
    void refusesToEnableWhileANodeIsUnreachable() {
        views.forEach(view -> view.databases(OFF));
        views.getFirst().see(2, false, 5_000, "unreachable", "127.0.0.1:" + ports.get(2));
        assertEquals(1, run("--on"));
        assertTrue(output.contains("c cannot be reached"), output);
        assertFalse(views.getFirst().databases().on());
    }

    @Test
    void refusesToEnableUntilAllNodesAreUpgraded() {
        views.forEach(view -> view.databases(ON));
        views.getFirst().databases(new NodeStatus.Databases(false, false, List.of()));
        assertEquals(1, run("--on"));
        assertTrue(output.contains("upgrade the others first"), output);
    }

    @Test
    void browserRequestCannotEnableDatabases() throws Exception {
        views.getFirst().databases(OFF);
        try (HttpClient browser = HttpClient.newHttpClient()) {
            URI page = URI.create("http://127.0.0.1:" + ports.getFirst() + "/databases");
            HttpResponse<String> response = browser.send(
                    HttpRequest.newBuilder(page).POST(BodyPublishers.noBody()).build(), BodyHandlers.ofString());
            assertEquals(400, response.statusCode(), response.body());
        }
        assertFalse(views.getFirst().databases().on());
    }
}
