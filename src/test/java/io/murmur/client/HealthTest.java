package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.ClientHealth.Status;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how the client reports that it has lost the cluster, or is refused by it.
@Timeout(120)
final class HealthTest {

    @Test
    void reportsAndLogsTheLossAndTheReturnOfTheCluster() throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                if (line.getMessage().contains("health-test")) {
                    lines.add(line.getMessage());
                }
            }
        };
        Logger logger = Logger.getLogger(MurmurClient.class.getName());
        logger.addHandler(handler);
        AtomicBoolean isDown = new AtomicBoolean();
        try (ScriptedNode node = new ScriptedNode(_ -> isDown.get() ? ScriptedNode.HANG_UP : null);
                MurmurClient db = node.connect("&name=health-test")) {
            assertTrue(db.health().isUp());

            isDown.set(true);
            await("the loss is logged", () -> lines.size() == 1);
            assertEquals(Status.UNREACHABLE, db.health().status());
            assertTrue(lines.getFirst().matches(".*cannot reach.*127.0.0.1.*"), lines::toString);

            isDown.set(false);
            await("the return is logged", () -> lines.size() == 2);
            assertTrue(db.health().isUp());
            assertTrue(lines.getLast().contains("is connected"), lines::toString);
        } finally {
            logger.removeHandler(handler);
        }
    }

    @Test
    void nodeWithoutAMajorityIsNotUp() throws IOException {
        try (ScriptedNode node = new ScriptedNode(_ -> null);
                MurmurClient db = node.connect("")) {
            node.cutOff(true);
            await("the minority is seen", () -> db.health().status() == Status.MINORITY);
            assertFalse(db.health().isUp());

            node.cutOff(false);
            await("the majority is back", () -> db.health().isUp());
        }
    }

    @Test
    void changedPasswordIsReportedAlthoughProbesSucceed() throws IOException {
        AtomicBoolean isChanged = new AtomicBoolean();
        try (ScriptedNode node = new ScriptedNode(
                        command -> isChanged.get() && command.contains("HELLO") ? "-WRONGPASS invalid\r\n" : null);
                MurmurClient db = node.connect("&password=old")) {
            isChanged.set(true);
            await(
                    "a login is refused",
                    () -> assertThrows(
                                    NotExecutedException.class,
                                    () -> db.withTimeout(Duration.ofMillis(200)).get("key"))
                            .toString()
                            .contains("WRONGPASS"));
            long probes = node.count("PING");
            await("probes succeed", () -> node.count("PING") > probes + 1);
            assertEquals(Status.REFUSED, db.health().status());

            isChanged.set(false);
            db.get("key");
            await("the client is up", () -> db.health().isUp());
        }
    }

    @Test
    void omitsThePasswordThatAnOldRedisQuotes() throws IOException {
        try (ScriptedNode node = new ScriptedNode(
                        command -> "-ERR unknown command `HELLO`, with args beginning with: " + command + "\r\n");
                MurmurClient db = node.connect("&lazy-connect=on&password=secret")) {
            await("the error is seen", () -> db.health().detail().contains("unknown command"));
            assertFalse(db.health().detail().contains("secret"), db.health().detail());
        }
    }

    @Test
    void seedWithoutDatabasesDoesNotEndTheWaitForAnotherSeed() throws IOException {
        String refusal = "-ERR SELECT is not allowed in cluster mode\r\n";
        try (ScriptedNode wrong = new ScriptedNode(command -> command.contains("SELECT") ? refusal : null);
                ScriptedNode late = new ScriptedNode(_ -> wrong.count("SELECT") < 3 ? ScriptedNode.HANG_UP : null);
                MurmurClient db = MurmurClient.connect(
                        "murmur://" + wrong.address() + "," + late.address() + "/3" + ScriptedNode.LONG_TIMEOUTS)) {
            assertEquals("OK", db.get("key"));
        }
    }

    @Test
    void logsALastingStatusOnceAndAShortOneNever() {
        List<Level> levels = new ArrayList<>();
        HealthLog log = new HealthLog("app", (level, _) -> levels.add(level));

        for (Status status : List.of(Status.UP, Status.UNREACHABLE, Status.REFUSED, Status.UP, Status.CLOSED)) {
            for (int sample = 0; sample < 100; sample++) {
                log.sample(new ClientHealth(sample % 10 < 2 ? Status.MINORITY : status, "reason " + sample));
            }
        }

        assertEquals(List.of(Level.WARNING, Level.ERROR, Level.INFO), levels);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DB index is out of range", "SELECT is not allowed in cluster mode"})
    void wrongDatabaseIsRefusedWithoutWaitingForTheTimeout(String error) throws IOException {
        String reply = "-ERR " + error + "\r\n";
        try (ScriptedNode node = new ScriptedNode(command -> command.contains("SELECT") ? reply : null)) {
            var refusal =
                    assertThrows(NotExecutedException.class, () -> node.connect("&database=99&connect-timeout=1d"));

            assertEquals("ERR", refusal.errorCode());
            assertTrue(refusal.toString().contains(error), refusal::toString);
        }
    }
}
