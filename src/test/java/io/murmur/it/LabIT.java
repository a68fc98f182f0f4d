package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.lab.local.FakeTime;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.Browser;
import io.murmur.storage.Directories;
import io.murmur.testing.Full;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs `murmur lab` with real nodes. Checks only results that must hold on any machine, and no latencies.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Full
final class LabIT {

    private static final String MARKUP = "</script><script>alert(1)</script>{{result}}$1";

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void stopAll() {
        started.forEach(Process::destroy);
        started.forEach(process -> process.onExit().join());
    }

    /// Starts the lab. Each test has its own directory `data` for the nodes.
    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Tools.MURMUR.toString(), "lab", "--quick"));
        command.addAll(
                List.of("--data", Files.createDirectory(folder.resolve("data")).toString()));
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        started.add(builder.start());
        return started.getLast();
    }

    private String text(String name) {
        try {
            return Files.readString(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void findsExpectedResultsAndEscapesKeysInReport() throws Exception {
        Process lab = start("--profile", "usa", "--connections", "8", "--key", MARKUP);
        assertEquals(0, lab.waitFor(), () -> text("out") + text("err"));
        assertEquals(List.of(), Directories.listEntries(folder.resolve("data")));
        for (String part : List.of(
                "Virginia - Ohio 11 ms",
                "Leaders of raft: 1 in Ohio",
                "Proposers of paxos: 16 in Ohio",
                "Leaders are fastest in Ohio",
                "BLOCKED until the restart",
                "bin/murmur plan commit --move-keys",
                "murmur.namespaces.app { protocol = ")) {
            assertTrue(text("out").contains(part), () -> text("out"));
        }
        JsonNode result = resultInReport();
        assertMeasurements(result.path("protocols"));
        assertLocalReads(result.path("localReads"));
        assertPartition(result.path("faults").path(0));
        assertKill(result.path("faults").path(1));
        assertEquals(0, result.path("tradeOffs").size());
        try (Browser browser = new Browser()) {
            browser.open(folder.resolve("murmur-lab.html").toUri().toString());
            browser.awaitText(
                    "Recommendation: ",
                    "bin/murmur plan commit --move-keys",
                    "Local reads of raft",
                    "keys named " + MARKUP,
                    MARKUP + "-partition",
                    "blocked until the restart");
            assertEquals(
                    0,
                    browser.evaluate("document.querySelectorAll('main script').length")
                            .asInt());
            assertEquals(
                    0,
                    browser.evaluate("performance.getEntriesByType('resource').length")
                            .asInt());
            assertEquals(List.of(), browser.errors());
        }
    }

    private JsonNode resultInReport() {
        String page = text("murmur-lab.html");
        int at = page.indexOf('{', page.indexOf("id=\"result\""));
        return new JsonMapper().readTree(page.substring(at, page.indexOf("</script>", at)));
    }

    @Test
    void demonstratesCacheBandwidthAndLostDisk() throws Exception {
        Process lab = start(
                "--profile",
                "usa",
                "--latency-only",
                "--protocols",
                "passive,raft,two-phase",
                "--json",
                "--client-cache",
                "--bandwidth",
                "2Mbit",
                "--lose-disk");
        assertEquals(0, lab.waitFor(), () -> text("out") + text("err"));
        JsonNode tradeOffs = new JsonMapper().readTree(text("out")).path("tradeOffs");
        for (JsonNode row : tradeOffs.at("/0/rows")) {
            String read = row.path("subject").asString();
            assertEquals(read.equals("client cache"), figure(row, "hitPercent") > 0, row::toString);
            assertTrue(!read.equals("linearizable") || figure(row, "stalePercent") == 0, row::toString);
        }
        for (JsonNode row : tradeOffs.at("/1/rows")) {
            assertTrue(figure(row, "queuedMillis") > 0, row::toString);
        }
        for (JsonNode row : tradeOffs.at("/2/rows")) {
            assertTrue(figure(row, "acknowledged") > 0, row::toString);
            assertEquals(row.path("subject").asString().equals("passive"), figure(row, "lost") > 0, row::toString);
        }
        assertEquals(
                List.of(4, 3, 3),
                tradeOffs.valueStream().map(one -> one.path("rows").size()).toList());
        try (Browser browser = new Browser()) {
            browser.open(folder.resolve("murmur-lab.html").toUri().toString());
            browser.awaitText("A client cache beside local reads", "Each link carries 2 Mbit/s", "A lost disk");
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void wrongClockLosesWritesOnlyWithLastWriter() throws Exception {
        assumeTrue(FakeTime.find().isPresent(), "libfaketime is not installed");
        Process lab = start("--latency-only", "--protocols", "passive", "--wrong-clock", "450ms");
        assertEquals(0, lab.waitFor(), () -> text("out") + text("err"));
        assertTrue(text("out").contains("A wrong clock (--wrong-clock)"), () -> text("out"));
        JsonNode rows = resultInReport().at("/tradeOffs/0/rows");
        assertEquals(4, rows.size());
        for (JsonNode row : rows) {
            String subject = row.path("subject").asString();
            assertEquals(subject.equals("last-writer, wrong clock"), figure(row, "lost") > 0, row::toString);
            assertEquals(subject.startsWith("siblings"), figure(row, "bothKept") > 0, row::toString);
        }
    }

    private static double figure(JsonNode row, String name) {
        return row.path("figures").required(name).asDouble();
    }

    private static JsonNode of(String protocol, JsonNode all) {
        return all.valueStream()
                .filter(one -> one.path("protocol").asString().equals(protocol))
                .findFirst()
                .orElseThrow();
    }

    private static void assertMeasurements(JsonNode protocols) {
        assertEquals(6, protocols.size());
        assertEquals(
                List.of(11, 11, 49),
                of("active", protocols)
                        .path("locations")
                        .valueStream()
                        .map(at -> at.at("/writes/predictedMillis").asInt())
                        .toList());
        for (JsonNode protocol : protocols) {
            boolean isPassive = protocol.equals(of("passive", protocols));
            assertEquals(isPassive, protocol.at("/freshness/0/y").asDouble() < 100, protocol::toString);
            for (JsonNode at : protocol.path("locations")) {
                assertTrue(
                        at.at("/cost/messages").asDouble() > 0
                                && at.at("/cost/syncs").asDouble() > 0,
                        at::toString);
                assertTrue(isPassive || at.at("/throughput/stalePercent").asDouble() == 0, at::toString);
            }
        }
    }

    private static void assertLocalReads(JsonNode reads) {
        assertEquals(4 * 3, reads.size());
        for (JsonNode read : reads) {
            assertTrue(read.path("commands").asInt() > 0, read::toString);
            if (read.path("kind").asString().equals("session-after-write")) {
                assertEquals(0, read.path("stalePercent").asDouble(), read::toString);
            }
        }
    }

    private static void assertPartition(JsonNode fault) {
        for (String protocol : List.of("raft", "paxos", "active", "passive")) {
            JsonNode found = of(protocol, fault.path("protocols"));
            for (JsonNode at : found.path("locations")) {
                if (!protocol.equals("passive") && at.path("location").equals(fault.path("location"))) {
                    assertTrue(at.path("errors").toString().contains("CLUSTERDOWN"), at::toString);
                } else {
                    assertTrue(at.path("served").asInt() + at.path("waited").asInt() > 0, at::toString);
                }
            }
            assertEquals(
                    protocol.equals("passive"), !found.path("conflictingKeys").isEmpty(), found::toString);
            assertEquals(
                    protocol.equals("passive"), found.at("/check/staleReads").asInt() > 0, found::toString);
            assertTrue(found.path("differingKeys").asInt() > 0, found::toString);
        }
    }

    private static void assertKill(JsonNode fault) {
        assertTrue(
                of("two-phase", fault.path("protocols"))
                        .at("/locked/untilRestart")
                        .asBoolean(),
                fault::toString);
        for (String protocol : List.of("raft", "paxos", "two-phase", "three-phase")) {
            assertEquals(
                    "yes",
                    of(protocol, fault.path("protocols"))
                            .at("/check/linearizable")
                            .asString(),
                    fault::toString);
        }
    }

    @Test
    void leavesNothingBehindWhenItIsStopped() throws Exception {
        Process lab = start("--protocols", "raft");
        await("the lab has begun", Duration.ofMinutes(3), () -> text("err").contains("warming up"));
        List<ProcessHandle> nodes = lab.children().toList();
        assertEquals(3, nodes.size());
        lab.destroy();
        assertEquals(1, lab.waitFor());
        assertTrue(text("err").contains("the lab was stopped"), () -> text("err"));
        assertTrue(nodes.stream().noneMatch(ProcessHandle::isAlive));
        assertEquals(List.of(), Directories.listEntries(folder.resolve("data")));
        assertFalse(Files.exists(folder.resolve("murmur-lab.html")));
    }
}
