package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests recovery after a disk is permanently lost and old disks and backups reappear later. Each time that a start
/// is refused, the error message suggests a fix, and the test applies that fix.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
@Full
final class RecoverIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int MILLIS = 5_000;
    private static final String ACCEPT_LOSS = "--accept-loss";
    private static final String WHOLE_AGAIN = "serves reads and acknowledges writes again";

    @TempDir
    private Path folder;

    @Test
    void everySuggestedFixWorks() throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED)) {
            for (int node = 0; node < fleet.size(); node++) {
                fleet.start(node);
            }
            await("all serve", LIMIT, () -> serves(fleet, 0) && serves(fleet, 1) && serves(fleet, 2));
            fleet.kill(1);
            Path backup = folder.resolve("backup");
            run("backup", "--data", fleet.dataDirectory(1).toString(), "--to", backup.toString());
            fleet.start(1);
            await("it is back", LIMIT, () -> serves(fleet, 1));

            fleet.kill(2);
            Path lost = Files.move(fleet.dataDirectory(2), folder.resolve("lost"));
            fleet.start(2);
            await(
                    "the blank one says what to do",
                    LIMIT,
                    () -> health(fleet, 2).contains("name the nodes that are left in murmur recover"));
            run("recover", "--nodes", "murmur-0,murmur-1", "--address", fleet.httpServer(0), ACCEPT_LOSS);
            await("it takes the place of the lost one", LIMIT, () -> timesFilled(2) == 1);

            replace(fleet, 2, lost);
            fleet.start(2);
            await("the disk that turned up is refused", LIMIT, () -> !fleet.isRunning(2));
            assertSaid(fleet, 2, "declared this data directory lost", ACCEPT_LOSS);
            takeBack(fleet, 2);

            replace(fleet, 1, backup);
            takeBack(fleet, 1);

            fleet.kill(0);
            await("both count", LIMIT, () -> serves(fleet, 1) && serves(fleet, 2));
        }
    }

    private static void run(String... arguments) throws IOException, InterruptedException {
        InstalledTool.Result ended = Tools.run(LIMIT.toSeconds(), Tools.MURMUR, arguments);
        assertEquals(0, ended.exitCode(), ended::output);
    }

    private static void replace(MurmurFleet fleet, int node, Path data) throws IOException {
        fleet.kill(node);
        Files.move(fleet.dataDirectory(node), data.resolveSibling("given-up-" + node));
        Files.move(data, fleet.dataDirectory(node));
    }

    /// Starts the node, and expects a refusal that suggests `--accept-loss`. Then starts the node with that flag,
    /// and waits until it has rebuilt its data.
    private void takeBack(MurmurFleet fleet, int node) throws IOException {
        long before = timesFilled(node);
        fleet.start(node);
        await("it is refused", LIMIT, () -> !fleet.isRunning(node));
        assertSaid(fleet, node, "Start the node with " + ACCEPT_LOSS);
        fleet.startWith(node, List.of(ACCEPT_LOSS));
        await("it fetches what it lacks", LIMIT, () -> timesFilled(node) > before);
    }

    private static void assertSaid(MurmurFleet fleet, int node, String... parts) throws IOException {
        String words = fleet.logTail(node);
        for (String part : parts) {
            assertTrue(words.contains(part), words);
        }
    }

    /// Returns how many times a node has logged that it fetched all data from the other nodes.
    private long timesFilled(int node) {
        try (Stream<String> lines = Files.lines(folder.resolve("murmur-" + node + ".log"))) {
            return lines.filter(line -> line.contains(WHOLE_AGAIN)).count();
        } catch (IOException unreadable) {
            return 0;
        }
    }

    private static boolean serves(MurmurFleet fleet, int node) {
        try (RespClient client = new RespClient(fleet.address(node), MILLIS)) {
            return "OK".equals(client.call("SET", "probe", "v"));
        } catch (IOException notYet) {
            return false;
        }
    }

    private static String health(MurmurFleet fleet, int node) {
        try {
            URI page = URI.create("http://" + fleet.httpServer(node) + "/health/ready");
            HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
            connection.setConnectTimeout(MILLIS);
            connection.setReadTimeout(MILLIS);
            boolean isError = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream body = isError ? connection.getErrorStream() : connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException nobody) {
            return "";
        }
    }
}
