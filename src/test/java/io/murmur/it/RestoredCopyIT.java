package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests a data directory that is restored from an old copy after its node has written more data. Only the other
/// nodes can detect this.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class RestoredCopyIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MILLIS = 5_000;
    private static final int KEYS = 50;
    private static final String ASYNCHRONOUS =
            "murmur.namespaces.log { protocol = passive, write-quorum = 1, read-quorum = 1 }\n";
    /// Settings with which a node that reaches no other node becomes ready sooner.
    private static final String QUICK =
            ASYNCHRONOUS + "murmur.membership { heartbeat-interval = 50 ms, unreachable-after = 300 ms }\n";

    @TempDir
    private Path folder;

    @Test
    void refusesOldCopyUntilLossIsAccepted() throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED)) {
            for (int node = 0; node < fleet.size(); node++) {
                fleet.start(node);
            }
            await("all serve", LIMIT, () -> serves(fleet, 0) && serves(fleet, 1) && serves(fleet, 2));
            fleet.kill(0);
            copy(fleet.dataDirectory(0), folder.resolve("copy"));
            fleet.start(0);
            await("it is back", LIMIT, () -> serves(fleet, 0));
            writeAll(fleet);
            fleet.kill(0);
            Files.move(fleet.dataDirectory(0), folder.resolve("newer"));
            copy(folder.resolve("copy"), fleet.dataDirectory(0));

            fleet.start(0);
            await("it stops", LIMIT, () -> !fleet.isRunning(0));
            assertSaid(fleet, "it was rolled back. Restore the newer data directory");
            assertEquals(70, fleet.stop(0), "the exit code of a running node");
            fleet.start(0);
            await("it is refused", LIMIT, () -> !fleet.isRunning(0));
            assertSaid(fleet, "it was rolled back. Start the node with --accept-loss");
            assertEquals(3, fleet.stop(0), "the exit code of a refused start");

            Path accepted = Files.createFile(fleet.dataDirectory(0).resolve("accept-loss"));
            fleet.start(0);
            await("it serves through the others", LIMIT, () -> serves(fleet, 0));
            assertTrue(Files.notExists(accepted), "it would hide the next loss");
            readAll(fleet);
            await("it has got everything back", LIMIT, () -> hasCaughtUp(fleet));
            fleet.kill(1);
            await("two serve", LIMIT, () -> serves(fleet, 0) && serves(fleet, 2));
            readAll(fleet);
        }
    }

    /// The copy can reach neither the original node nor any other node.
    @Test
    void isolatedCopyOfRunningNodeRejectsCommands() throws Exception {
        try (MurmurFleet fleet = new MurmurFleet(Tools.MURMUR, folder, MurmurFleet.SHORT_LIVED, ASYNCHRONOUS);
                MurmurFleet elsewhere =
                        new MurmurFleet(Tools.MURMUR, folder.resolve("elsewhere"), MurmurFleet.SHORT_LIVED, QUICK)) {
            for (int node = 0; node < fleet.size(); node++) {
                fleet.start(node);
            }
            await("all serve", LIMIT, () -> serves(fleet, 0) && serves(fleet, 1) && serves(fleet, 2));
            fleet.kill(0);
            copy(fleet.dataDirectory(0), elsewhere.dataDirectory(0));
            fleet.start(0);
            elsewhere.start(0);
            await("the copy listens", LIMIT, () -> answer(elsewhere, "PING").equals("PONG"));
            assertRefused("CLUSTERDOWN", answer(elsewhere, "SET", "log:1", "v"));
            assertRefused("CLUSTERDOWN", answer(elsewhere, "GET", "log:1"));
            assertRefused("TRYAGAIN", answer(elsewhere, "ACL", "SETUSER", "alice", "on"));
            await(
                    "the original serves",
                    LIMIT,
                    () -> answer(fleet, "SET", "log:1", "v").equals("OK"));

            elsewhere.kill(0);
            Files.writeString(
                    folder.resolve("elsewhere/murmur-0.conf"),
                    "murmur.membership.start-alone = on\n",
                    StandardOpenOption.APPEND);
            elsewhere.start(0);
            await(
                    "an operator allows it",
                    LIMIT,
                    () -> answer(elsewhere, "SET", "log:1", "v").equals("OK"));
            assertEquals("OK", answer(elsewhere, "ACL", "SETUSER", "alice", "on"));
        }
    }

    private static void assertRefused(String code, String answer) {
        assertTrue(answer.startsWith(code), answer);
    }

    /// Returns the reply of the first node, which may be an error. Returns an empty string if the node does not
    /// reply.
    private static String answer(MurmurFleet fleet, String... command) {
        try (RespClient client = new RespClient(fleet.address(0), MILLIS)) {
            return String.valueOf(client.call(command));
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    private static boolean hasCaughtUp(MurmurFleet fleet) {
        try {
            return fleet.logTail(0).contains("serves reads and acknowledges writes again");
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static void assertSaid(MurmurFleet fleet, String sentence) throws IOException {
        String words = fleet.logTail(0);
        assertTrue(words.contains(sentence), words);
    }

    private static boolean serves(MurmurFleet fleet, int node) {
        try (RespClient client = new RespClient(fleet.address(node), MILLIS)) {
            return "OK".equals(client.call("SET", "probe", "v"));
        } catch (IOException notYet) {
            return false;
        }
    }

    /// Writes for at least a second. The node reports the growth of its data directory four times a second, so the
    /// other nodes learn about the writes.
    private static void writeAll(MurmurFleet fleet) throws IOException {
        try (RespClient client = new RespClient(fleet.address(0), MILLIS)) {
            long heardBy = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            for (int write = 0; write < KEYS || System.nanoTime() < heardBy; write++) {
                int key = write % KEYS;
                assertEquals("OK", client.call("SET", "key" + key, "value" + key));
            }
        }
    }

    private static void readAll(MurmurFleet fleet) throws IOException {
        try (RespClient client = new RespClient(fleet.address(0), MILLIS)) {
            for (int key = 0; key < KEYS; key++) {
                assertEquals("value" + key, client.call("GET", "key" + key));
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
