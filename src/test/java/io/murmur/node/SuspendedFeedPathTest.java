package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.client.MurmurClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Applies a file that lacks the change feed to complete nodes, and later the file that has it.
@Full
@Timeout(300)
final class SuspendedFeedPathTest {

    private static final String STREAM = "__changes__";
    private static final String SUSPENDED = "(?s).*NOFEED.*suspended.*changes=3600s.*";
    private static final String FEED = "\nmurmur.namespaces.default.changes = 1h";

    @TempDir
    private Path folder = Path.of("");

    private OperatedNodes.Ended apply(OperatedNodes nodes, int node, String configuration) throws IOException {
        return nodes.plan(node, "apply " + Files.writeString(folder.resolve("applied.conf"), configuration));
    }

    private void backUp(OperatedNodes nodes, int node, String action, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of(action, folder.resolve("target").toString(), "--address=" + nodes.httpAddress(node)));
        arguments.addAll(List.of(options));
        StringWriter output = new StringWriter();
        int exitCode = BackupCommand.create(Map.of(), false)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments.toArray(String[]::new));
        assertEquals(0, exitCode, output::toString);
    }

    private static void set(OperatedNodes nodes, int node, String value) {
        await("SET " + value, () -> nodes.ask(node, "SET", "order", value).equals("OK"));
    }

    /// The only replica moves to another node while the feed is suspended, and that node restarts.
    @Test
    void readersAndBackupsMissNothing() throws Exception {
        try (OperatedNodes nodes =
                new OperatedNodes(folder, "murmur.namespaces.default.protocol = raft").form(1, FEED)) {
            String newer = nodes.configuration(1);
            String older = newer.replace(FEED, "");
            await(
                    "the feed is on",
                    () -> nodes.ask(1, "XGROUP", "CREATE", STREAM, "billing", "0")
                            .equals("OK"));
            backUp(nodes, 1, "follow", "--once");
            set(nodes, 1, "placed");
            String position = nodes.ask(1, "XREVRANGE", STREAM, "+", "-", "COUNT", "1")
                    .replaceFirst("(?s).*?(\\d+-\\d+).*", "$1");

            try (MurmurClient client = MurmurClient.connect(nodes.url(1))) {
                var blocked = client.async().call("XREAD", "BLOCK", 200_000, "STREAMS", STREAM, position);
                await("the reader waits", () -> nodes.ask(1, "INFO", "clients").contains("blocked_clients:1"));
                apply(nodes, 1, older).assertIs(0, "will suspend its change feed");
                String failure =
                        assertThrows(ExecutionException.class, blocked::get).toString();
                assertTrue(failure.matches(SUSPENDED), failure);
            }
            nodes.plan(1, "apply " + folder.resolve("applied.conf") + " --check")
                    .assertIs(0, "matches");
            assertTrue(nodes.ask(1, "KV.CHANGES").matches(SUSPENDED));
            nodes.plan(1, "apply " + folder.resolve("applied.conf") + " --keep-protections")
                    .assertIs(0, "deleted unless you set changes = 1h");
            await(
                    "status warns",
                    () -> String.valueOf(nodes.node(1).view().agreement())
                            .contains("To keep it, set changes=1h again"));
            set(nodes, 1, "paid");
            backUp(nodes, 1, "create");

            nodes.configure(2, 1, "");
            nodes.start(2);
            nodes.awaitInTouch(1, 2);
            await("n2 may join", () -> nodes.plan(1, "join").exitCode() == 0);
            nodes.plan(1, "leave n1").assertIs(0, "Draft");
            nodes.plan(2, "commit").assertIs(0, "The last plan is done");
            nodes.stop(1, 2);
            nodes.start(2);
            nodes.awaitInTouch(2);
            set(nodes, 2, "packed");
            long packedMillis = System.currentTimeMillis() + 1;
            await("the clock advances", () -> System.currentTimeMillis() > packedMillis);
            set(nodes, 2, "sent");

            apply(nodes, 2, newer).assertIs(0, "changes=1h (was changes=suspended-1h)");
            String entries = nodes.ask(2, "XREADGROUP", "GROUP", "billing", "worker", "STREAMS", STREAM, ">");
            assertTrue(entries.matches("(?s).*placed.*paid.*packed.*sent.*"), entries);
            backUp(nodes, 2, "follow", "--once");
            nodes.run(
                            new RestoreCommand(Map.of(), false),
                            2,
                            "--from " + folder.resolve("target") + " --key order --as copy --at " + packedMillis)
                    .assertIs(0, "");
            assertEquals("\"packed\"", nodes.ask(2, "GET", "copy"));
        }
    }
}
