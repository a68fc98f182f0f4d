package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.explain.ExplainCommand;
import io.murmur.cli.verify.VerifyCommand;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests three nodes in this process that have a `paxos` namespace and no `raft` namespace.
@Execution(ExecutionMode.CONCURRENT)
final class PaxosPathTest {

    private static final String NO_RAFT = """
        murmur.namespaces { default.protocol = active, spread = { protocol = active, together = on } }
        """;
    private static final Pattern OF_RAFT = Pattern.compile("(?i)raft|\\blead|\\bled by|log entry");
    private static final Pattern ROUND = Pattern.compile("\"(read|prepare|accept|majority)\"");

    @AutoClose
    private final OperatedNodes nodes;

    PaxosPathTest(@TempDir Path folder) throws IOException {
        this.nodes = new OperatedNodes(folder);
    }

    @Test
    void servesClientsAndOperatorsAtEveryNode() throws Exception {
        nodes.form(3, NO_RAFT);
        nodes.writeAll(1, "old");
        sharesScriptsAndWakesClients();
        reportsRoundsOfCommands();
        addsANamespace();
        evictsAboveALimit();
        repairsANodeThatWasAway();
        reportsTheLossOfAMajority();
        assertEquals(List.of(), nodes.stops);
    }

    private void sharesScriptsAndWakesClients() throws Exception {
        String sha = nodes.ask(1, "SCRIPT", "LOAD", "return redis.call('incr', KEYS[1])")
                .replace("\"", "");
        for (int key = 0; key < 8; key++) {
            assertEquals("1", nodes.ask(2, "EVALSHA", sha, "1", "paxos:" + key));
            assertEquals("2", nodes.ask(3, "EVALSHA", sha, "1", "paxos:" + key));
        }
        try (RawClient waiting = nodes.connect(2)) {
            waiting.send(RawClient.command(List.of("BLPOP", "paxos:jobs", "0")));
            await("it is blocked", () -> nodes.ask(2, "INFO", "clients").contains("blocked_clients:1"));
            assertEquals("1", nodes.ask(3, "RPUSH", "paxos:jobs", "a"));
            assertEquals("[\"paxos:jobs\", \"a\"]", waiting.read());
        }
    }

    /// Checks the Paxos rounds that are reported for commands. A takeover can add a round, so each case is retried.
    private void reportsRoundsOfCommands() throws Exception {
        AtomicInteger keys = new AtomicInteger();
        await(
                "a first write",
                () -> roundsOf(2, "INCR", "paxos:new" + keys.incrementAndGet()).equals("prepare accept"));
        await("a repeated write", () -> roundsOf(2, "INCR", "paxos:new1").equals("accept"));
        // A read needs a round only on the proposer's own node. Elsewhere, the client's node confirms it.
        await("a read on each node", () -> {
            List<String> rounds = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                rounds.add(roundsOf(node, "GET", "paxos:new1"));
            }
            return rounds.stream().sorted().toList().equals(List.of("", "", "read"));
        });
    }

    private String roundsOf(int node, String command, String key) throws IOException {
        String path = nodes.ask(node, "KV.DELAYS", command, key).replaceFirst("(?s).*\"path\"", "");
        return ROUND.matcher(path).results().map(found -> found.group(1)).collect(Collectors.joining(" "));
    }

    private void addsANamespace() throws Exception {
        nodes.plan(1, "namespace locks protocol=paxos").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
        await(
                "a lock",
                () -> nodes.ask(2, "KV.LOCK", "locks:door", "ann", "600000").matches("[0-9]+"));
        nodes.plan(1, "namespace locks protocol=raft").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(1, "the namespace locks has keys");
        nodes.plan(1, "abort").assertIs(0, "Nothing is planned");
        nodes.plan(1, "namespace locks write-quorum=3").assertIs(1, "no meaning with protocol = paxos");
        assertSays(nodes.status(3), 0, "locks paxos");
    }

    /// Limits the namespace that holds a lock, and writes more than that limit.
    private void evictsAboveALimit() throws Exception {
        nodes.plan(1, "namespace locks size-max=100KiB when-full=evict").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
        assertEquals("OK", nodes.ask(1, "CONFIG", "SET", "notify-keyspace-events", "Ee"));
        try (RawClient subscriber = nodes.connect(3)) {
            subscriber.send(RawClient.command(List.of("SUBSCRIBE", "__keyevent@0__:evicted")));
            subscriber.read();
            for (int key = 0; key < Tier.choose(150, 400); key++) {
                assertEquals("OK", nodes.ask(1 + key % 3, "SET", "locks:" + key, "x".repeat(1_000)));
            }
            assertTrue(subscriber.read().contains("\"locks:"));
        }
        await("the namespace is within its limit", () -> countKeys("locks:*") <= 105);
        long keys = countKeys("locks:*");
        assertTrue(keys >= 80, keys + " keys");
        assertTrue(nodes.ask(1, "GET", "locks:door").contains(":ann"));
    }

    private long countKeys(String pattern) throws IOException {
        return nodes.ask(2, "KEYS", pattern)
                        .chars()
                        .filter(letter -> letter == ',')
                        .count()
                + 1;
    }

    private void repairsANodeThatWasAway() throws Exception {
        nodes.stop(3);
        await("a write", () -> nodes.ask(1, "SET", "paxos:key", "new").equals("OK"));
        await("a delete", () -> nodes.ask(2, "DEL", "paxos:0").matches("[01]"));
        assertSays(explain("paxos:key"), 1, "\"new\": a majority of the replicas has it", "n3 did not answer");
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        await("all agree", () -> verify().exitCode() == 0);
        assertSays(verify(), 0, "paxos namespaces: 8 partitions");
        assertSays(explain("paxos:0"), 0, "the key does not exist", "n3       absent");
        assertSays(explain("paxos:key"), 0, "n3       current");
        assertTrue(metric(3, "murmur_paxos_repairs_total") > 0);
    }

    private void reportsTheLossOfAMajority() throws Exception {
        nodes.stop(2, 3);
        await("the metric shows it", () -> metric(1, "murmur_paxos_groups_without_majority") == 8);
        assertTrue(nodes.ask(1, "GET", "paxos:key").startsWith("-CLUSTERDOWN"));
        assertFalse(metrics(1).contains("raft_namespace"));
    }

    private OperatedNodes.Ended verify() {
        return nodes.run(new VerifyCommand(Map.of()), 1, "");
    }

    private OperatedNodes.Ended explain(String key) {
        return nodes.run(new ExplainCommand(Map.of()), 1, key);
    }

    private static void assertSays(OperatedNodes.Ended ended, int exitCode, String... parts) {
        List.of(parts).forEach(part -> ended.assertIs(exitCode, part));
        assertFalse(OF_RAFT.matcher(ended.output()).find(), ended::output);
    }

    private String metrics(int node) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + nodes.node(node).httpPort() + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private double metric(int node, String name) throws IOException {
        return metrics(node)
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }
}
