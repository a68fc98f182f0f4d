package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests scripts and functions on three nodes that have no Raft or Paxos group.
@Full
final class LeaderlessScriptPathTest {

    /// The time limits are high, so that a busy machine does not change the replies.
    private static final String SETTINGS = """
        murmur.commands.leaderless.time-max = 1 minute
        murmur.redis.command-timeout = 20 s
        murmur.namespaces {
          default { protocol = active, conditions = best-effort }
          small { protocol = active, conditions = best-effort, size-max = 1 MiB }
        }
        """;

    private static final String ADD = "return redis.call('incr', KEYS[1])";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void servesScriptsAndFunctionsThroughEveryNode() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder, SETTINGS).form(3, "")) {
            await("scripts run", () -> nodes.ask(1, "EVAL", "return 1", "0").equals("1"));
            nodes.awaitFeature("leaderless-commands");
            scriptsReachTheNode(nodes);
            scriptsHaveLimits(nodes);
            nodes.awaitFeature("undeclared-keys");
            new UndeclaredKeyChecks(nodes).checkAll();
            refusesScriptsAndTransactionsWhenFull(nodes);
            FunctionChecks functions = new FunctionChecks(nodes);
            functions.callsTheLatestVersionEverywhere();
            sharesScripts(nodes);
            functions.assertCalls("f", "3", 3);
            nodes.run(BackupCommand.create(Map.of(), false), 3, "--to " + folder.resolve("backups"))
                    .assertIs(0, "is complete");
            assertEquals("OK", functions.ask(2, "FUNCTION", "FLUSH"));
            assertEquals("[]", nodes.ask(1, "FUNCTION", "LIST"));
            nodes.run(new RestoreCommand(Map.of(), false), 1, "--skip-unfit --from " + folder.resolve("backups"))
                    .assertIs(0, "Restored 1 library");
            functions.assertCalls("f", "3", 1, 2, 3);
        }
    }

    private static void scriptsReachTheNode(OperatedNodes nodes) throws Exception {
        assertTrue(
                nodes.ask(2, "EVAL", "return redis.call('info', 'server')", "0").contains("redis_version"));
        new MonitorChecks(nodes).showsScriptsWhereverTheyRun();
        try (RawClient subscriber = nodes.connect(3)) {
            subscriber.ask("SUBSCRIBE", "news");
            for (int node = 1; node <= 3; node++) {
                assertEquals(
                        "1",
                        nodes.ask(node, "EVAL", "return redis.call('publish', 'news', ARGV[1])", "1", "k", "" + node));
                assertEquals("[\"message\", \"news\", \"" + node + "\"]", subscriber.read());
            }
        }
    }

    private static void scriptsHaveLimits(OperatedNodes nodes) throws IOException {
        String endless = nodes.ask(1, "EVAL", "redis.call('set', KEYS[1], 1) while true do end", "1", "endless");
        assertTrue(endless.contains("murmur.commands.leaderless.script-steps-max"), endless);
        assertEquals("0", nodes.ask(2, "EXISTS", "endless"));
        for (String script : List.of(
                "for i = 1, 10000 do redis.call('zadd', KEYS[1], i, 'member' .. i) end return redis.call('zcard',"
                        + " KEYS[1])",
                "return #cjson.decode(cjson.encode(redis.call('zrange', KEYS[1], 0, -1, 'withscores'))) / 2",
                "local n = 0 for _, member in ipairs(redis.call('zrange', KEYS[1], 0, -1)) do"
                        + " n = n + redis.call('zrem', KEYS[1], member) end return n")) {
            assertEquals("10000", nodes.ask(1, "EVAL", script, "1", "large"), script);
        }
    }

    private static void refusesScriptsAndTransactionsWhenFull(OperatedNodes nodes) throws Exception {
        String value = "x".repeat(100_000);
        int[] count = {0};
        await(
                "the namespace is full",
                () -> nodes.ask(
                                1,
                                "EVAL",
                                "return redis.call('set', KEYS[1], ARGV[1])",
                                "1",
                                "small:" + count[0]++,
                                value)
                        .startsWith("-OOM"));
        assertEquals("1", nodes.ask(1, "EVAL_RO", "return redis.call('exists', KEYS[1])", "1", "small:0"));
        try (RawClient client = nodes.connect(1)) {
            client.ask("MULTI");
            client.ask("SET", "small:new", value);
            String refused = client.ask("EXEC");
            assertTrue(refused.startsWith("-") && refused.contains("size-max"), refused);
            assertEquals("0", client.ask("EXISTS", "small:new"));
            client.ask("MULTI");
            client.ask("DEL", "small:0");
            assertEquals("[1]", client.ask("EXEC"));
        }
        for (int i = 1; i < count[0]; i++) {
            nodes.ask(1, "DEL", "small:" + i);
        }
    }

    private static void sharesScripts(OperatedNodes nodes) throws Exception {
        String digest = nodes.ask(1, "SCRIPT", "LOAD", ADD).replace("\"", "");
        assertEquals("[1]", nodes.ask(2, "SCRIPT", "EXISTS", digest));
        assertEquals("1", nodes.ask(3, "EVALSHA", digest, "1", "counter"));
        nodes.stop(3);
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        await(
                "the restarted node fetches the script",
                () -> !nodes.ask(3, "EVALSHA", digest, "1", "counter").startsWith("-"));
        assertEquals("OK", nodes.ask(2, "SCRIPT", "FLUSH"));
        assertTrue(nodes.ask(3, "EVALSHA", digest, "1", "counter").startsWith("-NOSCRIPT"));
    }
}
