package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.ClientHealth.Status;
import java.io.IOException;
import java.lang.System.Logger.Level;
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
