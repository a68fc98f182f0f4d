package io.murmur.it;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.Verification;
import io.murmur.testing.Full;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fills `passive` lists on two sides of a cut, so that their merges strain the heaps of real processes.
@Full
final class HugeMergeIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int MILLIS = 60_000;
    private static final int ELEMENT_BYTES = 5 << 20;
    private static final String SETTINGS = """
        murmur.namespaces.default { protocol = passive, write-quorum = 1, read-quorum = 1 }
        murmur.cluster.partitions = 4
        murmur.redis.command-timeout = 50 s
        """;

    private static final String KEY = "list";

    private final Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);

    private final List<String> acknowledged = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void repairsALargeMergeInPieces() throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Tools.MURMUR, folder, environment, SETTINGS)) {
            fillBothSides(fleet, 4);
            await("the replicas agree", LIMIT, () -> readEverywhere(fleet) && agree(fleet));
            assertHasAllElementsWithMoreMemory(fleet, 4);
        }
    }

    @Test
    void namesAMergeThatOutgrowsTheHeap() throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Tools.MURMUR, folder, environment, SETTINGS)) {
            fillBothSides(fleet, 7);
            await("all replicas count the key", LIMIT, () -> readEverywhere(fleet) && allCountTheKey(fleet));
            String report = Tools.run(LIMIT.toSeconds(), Tools.MURMUR, "verify", "--address", fleet.httpServer(2))
                    .output();
            assertAllRun(fleet);
            assertTrue(report.contains("murmur-0: too large to repair, key \"list\""), report);
            assertHasAllElementsWithMoreMemory(fleet, 7);
        }
    }

    /// @param count the number of elements that each side pushes
    private void fillBothSides(MurmurFleet fleet, int count) throws IOException {
        start(fleet, "384m");
        fillAlone(fleet, 0, count);
        fillAlone(fleet, 1, count);
        for (int node = 0; node < fleet.size(); node++) {
            signal(fleet, node, "CONT");
        }
    }

    private void start(MurmurFleet fleet, String heap) throws IOException {
        environment.put("MURMUR_HEAP", heap);
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        await(
                "all are ready",
                LIMIT,
                () -> IntStream.range(0, fleet.size())
                        .allMatch(node -> page(fleet, node, "/health/ready").contains("\"ready\":true")));
    }

    private void fillAlone(MurmurFleet fleet, int alone, int count) throws IOException {
        for (int node = 0; node < fleet.size(); node++) {
            if (node != alone) {
                signal(fleet, node, "STOP");
            }
        }
        signal(fleet, alone, "CONT");
        await(
                "it accepts writes alone",
                LIMIT,
                () -> call(fleet, alone, "SET", "{list}probe", "v").equals("OK"));
        for (int index = 0; index < count; index++) {
            String reply = call(fleet, alone, "RPUSH", KEY, element(alone, index));
            if (reply.matches("\\d+")) {
                acknowledged.add(element(alone, index));
            } else {
                assertTrue(reply.contains("UNKNOWN"), reply);
            }
        }
    }

    private static String element(int node, int index) {
        return Character.toString((node == 0 ? 'a' : 'A') + index).repeat(ELEMENT_BYTES);
    }

    /// Reads and verifies through all nodes at once while they repair, and returns whether all have answered.
    private static boolean readEverywhere(MurmurFleet fleet) {
        List<String> reports = IntStream.range(0, fleet.size())
                .parallel()
                .mapToObj(node -> {
                    call(fleet, node, "LLEN", KEY);
                    return page(fleet, node, "/verify");
                })
                .toList();
        assertAllRun(fleet);
        return !reports.contains("");
    }

    private static boolean allCountTheKey(MurmurFleet fleet) {
        return IntStream.range(0, fleet.size())
                .allMatch(node -> page(fleet, node, "/metrics")
                        .lines()
                        .anyMatch(line -> line.matches("murmur_repair_oversized_keys\\S* 1(\\.0)?")));
    }

    private static boolean agree(MurmurFleet fleet) {
        assertAllRun(fleet);
        String report = page(fleet, 0, "/verify");
        try {
            return StatusJson.readVerification(report.getBytes(StandardCharsets.UTF_8))
                    .verdict()
                    .equals(Verification.AGREED);
        } catch (IOException noReport) {
            return false;
        }
    }

    private static void assertAllRun(MurmurFleet fleet) {
        for (int node = 0; node < fleet.size(); node++) {
            Path log = fleet.logFile(node);
            assertTrue(fleet.isRunning(node), () -> Tools.read(log));
        }
    }

    /// A list that has outgrown the small heap is repaired now.
    private void assertHasAllElementsWithMoreMemory(MurmurFleet fleet, int count) throws IOException {
        IntStream.range(0, fleet.size()).forEach(fleet::kill);
        start(fleet, "1500m");
        await("the replicas agree", LIMIT, () -> agree(fleet));
        int length = Integer.parseInt(call(fleet, 2, "LLEN", KEY));
        assertTrue(acknowledged.size() > count && length <= 2 * count, () -> acknowledged.size() + ", " + length);
        for (String element : acknowledged) {
            // A pause of the node can make one read exceed its time limit.
            String position = awaitValue(
                    "LPOS ends in time",
                    () -> call(fleet, 2, "LPOS", KEY, element),
                    reply -> !reply.contains("too much work"));
            assertTrue(position.matches("\\d+"), () -> element.charAt(0) + " is at " + position);
        }
    }

    private static void signal(MurmurFleet fleet, int node, String signal) throws IOException {
        Tools.output(Path.of("/bin/sh"), "-c", "kill -" + signal + " " + fleet.pid(node));
    }

    /// Returns the reply, or the text of the error.
    private static String call(MurmurFleet fleet, int node, String... words) {
        try (RespClient client = new RespClient(fleet.address(node), MILLIS)) {
            return String.valueOf(client.call(words));
        } catch (IOException failure) {
            return failure.toString();
        }
    }

    private static String page(MurmurFleet fleet, int node, String path) {
        try {
            URLConnection connection = URI.create("http://" + fleet.httpServer(node) + path)
                    .toURL()
                    .openConnection();
            connection.setReadTimeout(MILLIS);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException noAnswer) {
            return "";
        }
    }
}
