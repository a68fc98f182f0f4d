package io.murmur.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.ConfiguredUser;
import io.murmur.cli.explain.ExplainCommand;
import io.murmur.cli.outages.OutagesCommand;
import io.murmur.cli.recover.RecoverCommand;
import io.murmur.cli.status.StatusCommand;
import io.murmur.cli.verify.VerifyCommand;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.ServerFixture;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Tests how commands log in to a node that requires a password.
final class LoginOptionsTest {

    private static final String PASSWORD = "sésame: open";
    private static final String VARIABLE = "MURMUR_PASSWORD";

    @TempDir
    private Path folder;

    private final ServerFixture servers = new ServerFixture(
            new ConfiguredUser("default", List.of("off")),
            new ConfiguredUser("ops", List.of("on", ">" + PASSWORD, "+cluster")));
    private String address = "";
    private String output = "";

    @BeforeEach
    void open() throws IOException, InterruptedException {
        FakeNodeView view = new FakeNodeView(0);
        address = "127.0.0.1:" + servers.open(view);
        for (int node = 0; node < 3; node++) {
            view.see(node, true, 5_000, "up", address);
        }
        // The first HTTP request of a process can take longer than the timeout of the commands.
        try (HttpClient client = NodeHttp.anonymous(null).client(Duration.ofMinutes(1))) {
            client.send(
                    NodeHttp.anonymous(null)
                            .request(Address.parse(address), "/status")
                            .build(),
                    BodyHandlers.discarding());
        }
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private int run(Map<String, String> environment, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--address", address));
        all.addAll(List.of(arguments));
        return run(new OutagesCommand(environment), all);
    }

    private int run(Object command, List<String> all) {
        StringWriter out = new StringWriter();
        int exitCode = new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(all.toArray(String[]::new));
        output = out.toString();
        assertFalse(output.contains("open"), output);
        return exitCode;
    }

    @Test
    void takesPasswordFromTheEnvironment() {
        assertEquals(ExitCode.OK, run(Map.of(VARIABLE, PASSWORD), "--user", "ops"), () -> output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "%s\n", "\uFEFF%s\r\n"})
    void ignoresByteOrderMarkAndNewlineInPasswordFile(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), content.formatted(PASSWORD));
        assertEquals(
                ExitCode.OK,
                run(Map.of(VARIABLE, "other"), "--user", "ops", "--password-file", file.toString()),
                () -> output);
    }

    /// A follower connects again with the same options after the password was rotated.
    @Test
    void reportsRefusedLoginAndReadsThePasswordAgain() throws Exception {
        Path file = Files.writeString(folder.resolve("password"), "outdated");
        NodeAddressOptions options = CommandLine.populateCommand(
                new NodeAddressOptions(Map.of()), "--address=" + address, "--user=ops", "--password-file=" + file);
        assertTrue(assertThrows(CommandFailed.class, options::connect).isLoginRefused());

        Files.writeString(file, PASSWORD);
        try (NodeClient node = options.connect()) {
            assertEquals("a", node.status().node().name());
        }

        servers.close();
        assertFalse(assertThrows(CommandFailed.class, options::connect).isLoginRefused());
    }

    /// Covers a command that runs on a node's machine, or in its pod, and is given no address.
    @Test
    void findsLocalNode() throws Exception {
        Path installed = configuration(Address.parse(address).port());
        LoginOptions login = login(installed, "--user", "ops");
        assertEquals("a", nameOfAnswering(login.resolveTarget(List.of())));
    }

    @Test
    void usesDefaultAddressesIfNoNodeIsInstalled() throws CommandFailed {
        LoginOptions.Target target = login(folder.resolve("absent.conf")).resolveTarget(List.of());
        assertEquals(List.of(Address.DEV_NODES, Address.localNodeCandidates()), target.addressGroups());
    }

    @Test
    void doesNotUseLocalPasswordForRemoteNodes() throws IOException {
        LoginOptions login = login(configuration(7380), "--user", "ops");
        CommandFailed failure = assertThrows(
                CommandFailed.class, () -> login.resolveTarget(List.of(Address.parse("db.example.org:7380"))));
        assertTrue(String.valueOf(failure.getMessage()).contains("there is no password"), failure::getMessage);
    }

    @Test
    void errorNamesInvalidConfigurationFile() throws IOException {
        Path installed = Files.writeString(folder.resolve("murmur.conf"), "murmur.node.nmae = n");
        CommandFailed failure =
                assertThrows(CommandFailed.class, () -> login(installed).resolveTarget(List.of()));
        assertTrue(String.valueOf(failure.getMessage()).startsWith(installed.toString()), failure::getMessage);
    }

    private Path configuration(int port) throws IOException {
        return Files.writeString(folder.resolve("murmur.conf"), """
            murmur {
              node { name = n, data = data }
              ports.http = %d
              cluster { nodes = ["n=127.0.0.1:7355"], replicas = 1 }
              access.users { default.rules = "off", ops { password = "%s", rules = "+cluster" } }
            }
            """.formatted(port, PASSWORD));
    }

    private static LoginOptions login(Path installed, String... arguments) {
        return CommandLine.populateCommand(new LoginOptions(Map.of(), installed), arguments);
    }

    private static String nameOfAnswering(LoginOptions.Target target) throws CommandFailed, InterruptedException {
        List<Address> addresses =
                target.addressGroups().stream().flatMap(List::stream).toList();
        try (NodeClient node = NodeClient.connectToFirst(target.http(), addresses, Duration.ofSeconds(10))) {
            return node.status().node().name();
        }
    }

    /// Every command that contacts nodes must explain what to do when a node refuses the login.
    @Test
    void distinguishesRefusedLoginFromUnreachableNode() throws IOException {
        Path config = Files.writeString(
                folder.resolve("murmur.conf"), """
                    murmur {
                      node { name = n0, data = data }
                      cluster { nodes = ["n0=127.0.0.1:7355"], replicas = 1 }
                      ports.http = %s
                    }
                    """.formatted(address.substring(address.indexOf(':') + 1)));
        Map<String, String> nobody = Map.of();
        for (Object command : List.of(
                new StatusCommand(nobody),
                new OutagesCommand(nobody),
                new VerifyCommand(nobody),
                new ExplainCommand(nobody),
                new RecoverCommand(nobody))) {
            List<String> arguments = new ArrayList<>(List.of("--config", config.toString()));
            arguments.addAll(
                    switch (command) {
                        case ExplainCommand _ -> List.of("key");
                        case RecoverCommand _ -> List.of("--nodes", "n0");
                        default -> List.of();
                    });
            assertEquals(ExitCode.FAILURE, run(command, arguments), () -> output);
            assertTrue(output.contains("--user") && output.contains("MURMUR_PASSWORD"), output);
            assertFalse(output.contains("no node was found"), output);
        }
        List<String> asOps = List.of("--address", address, "--user", "ops");
        assertEquals(ExitCode.FAILURE, run(new VerifyCommand(Map.of(VARIABLE, PASSWORD)), asOps));
        assertTrue(output.contains("answers HTTP 403") && output.contains("choose another user with --user"), output);
    }

    @Test
    void explainsMissingOrWrongCredentials() {
        assertEquals(ExitCode.FAILURE, run(Map.of()));
        assertTrue(output.contains("answers HTTP 401: This page needs a user and a password"), output);
        assertEquals(ExitCode.FAILURE, run(Map.of(VARIABLE, "wrong"), "--user", "ops"));
        assertTrue(output.contains("The user name or password is wrong"), output);
        assertEquals(ExitCode.USAGE, run(Map.of(), "--user", "ops"));
        assertTrue(output.contains("set MURMUR_PASSWORD, or name a --password-file"), output);
        assertEquals(ExitCode.USAGE, run(Map.of(), "--password-file", folder.toString()));
        assertTrue(output.contains("the password cannot be read from " + folder), output);
    }
}
