package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests a cluster in which the free space of every disk has dropped to the reserve.
@Execution(ExecutionMode.CONCURRENT)
final class FullDiskPathTest {

    @Test
    void nodeThatStartsWithFullDiskIsNotReady(@TempDir Path folder) throws Exception {
        String quick = "murmur.formation.founder-wait = 0 s\n";
        String full = quick + "murmur.storage.reserve = "
                + 8 * Files.getFileStore(folder).getUsableSpace();
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.configure(1, 1, full);
            nodes.start(1);
            nodes.awaitStop("Free space on the disk");
            String reason = nodes.stops.removeFirst();
            assertTrue(reason.contains("Free space on the disk"), reason);
            nodes.stop(1);

            nodes.configure(1, 1, quick);
            nodes.start(1);
            nodes.awaitInTouch(1);
            nodes.writeAll(1, "value");
            nodes.stop(1);

            nodes.configure(1, 1, full);
            nodes.start(1);
            nodes.awaitSaid(1, "waits for free disk space");
            assertFalse(nodes.node(1).view().readiness().isReady());
        }
    }

    @Test
    @Full
    void deletesAndFlushesInEveryKindOfNamespace(@TempDir Path folder) throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.form(3, "");
            nodes.writeAll(1, "value");
            // The replicas differ when their disks fill up: n3 lacks some keys, and only n1 has the last key.
            nodes.stop(3);
            for (String key : OperatedNodes.KEYS) {
                await("SET", () -> nodes.ask(1, "SET", key + "2", "value").equals("OK"));
            }
            nodes.stop(2);
            assertEquals("OK", nodes.ask(1, "SET", "passive:unreplicated", "value"));
            nodes.stop(1);
            nodes.form(
                    3,
                    "murmur.storage.reserve = " + 2 * Files.getFileStore(folder).getUsableSpace());

            for (String key : OperatedNodes.KEYS) {
                await(key, () -> nodes.ask(2, "SET", key, "value").contains("DISKFULL"));
                await("DEL " + key, () -> nodes.ask(2, "DEL", key).matches("[01]"));
                if (!key.startsWith("passive:")) {
                    assertEquals("0", nodes.ask(2, "EXISTS", key), key);
                }
                for (int node : List.of(1, 2, 3)) {
                    await(key + " is gone", () -> nodes.ask(node, "EXISTS", key).equals("0"));
                }
            }
            await("KEYS", () -> nodes.ask(1, "KEYS", "*").contains("passive:unreplicated"));
            // A flush deletes only the keys that it reads, and it reads a passive key from only one replica.
            for (int node : List.of(3, 1)) {
                await("FLUSHALL", () -> nodes.ask(node, "FLUSHALL").equals("OK"));
            }
            for (int node : List.of(1, 2, 3)) {
                await("all are gone", () -> nodes.ask(node, "DBSIZE").equals("0"));
            }
        }
    }
}
