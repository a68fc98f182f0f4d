package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.export.ExportCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests `backup`, `restore` and `export` on three nodes with every kind of namespace, while clients transfer money.
@Execution(ExecutionMode.CONCURRENT)
final class OnlineBackupPathTest {

    private static final List<String> PREFIXES = List.of("", "spread:", "paxos:", "active:", "passive:");
    private static final int STRINGS = Tier.choose(20, 80);

    /// The writes that are executed in every namespace, in the databases 0 and 3.
    private static final String WRITES = """
        SET @text value
        SET @expiring value PXAT 99999999999999
        INCRBY @counter 7
        HSET @hash a 1 b 2
        SADD @set a
        LPUSH @feed b a b c
        ZADD @zset 1.5 a 2 b
        PFADD @visitors a b c
        SET @deleted value
        DEL @deleted
        """;

    private static final String READS = """
        GET @text
        PEXPIRETIME @expiring
        PEXPIRETIME @text
        GET @counter
        HMGET @hash a b
        SMEMBERS @set
        LRANGE @feed 0 -1
        ZRANGE @zset 0 -1 WITHSCORES
        PFCOUNT @visitors
        EXISTS @deleted
        """;

    /// The writes that create keys large enough to be stored in pages.
    private static final String LARGE_WRITES = """
        EVAL for_i=1,30000_do_redis.call('rpush',KEYS[1],'element'..i)_end 1 @list
        EVAL for_i=1,500_do_redis.call('xadd',KEYS[1],i..'-1','field',i)_end 1 @stream
        SETRANGE @long 700000 end
        """;

    private static final String LARGE_READS = """
        LRANGE @list 0 -1
        XRANGE @stream - +
        GETRANGE @long 699990 -1
        """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void copiesEverythingWhileANodeFails() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.form(3, "murmur.namespaces { spread.commit = three-phase, passive.read-quorum = 3 }");
            nodes.writeAll(1, "before");
            int port = nodes.plainPort(1);
            fill(port);
            String script = nodes.ask(1, "SCRIPT", "LOAD", "return 1").replace("\"", "");
            refusesUserWithoutAllKeys(nodes);
            List<String> expected = contentAt(port);
            Path dump = Files.createDirectory(folder.resolve("redis")).resolve("dump.rdb");
            try (Bank bank = new Bank(port, port, nodes.plainPort(2))) {
                await("the bank is busy", () -> bank.transfers() > 20);
                nodes.run(new ExportCommand(Map.of(), false), 2, dump.toString())
                        .assertIs(0, "It needs Redis");
                nodes.run(new ExportCommand(Map.of(), false), 2, dump.toString())
                        .assertIs(2, "give --replace");
                backUpThroughFailingNode(nodes);
            }
            assertTrue(metricsOf(nodes.node(2)).contains("murmur_backup_age_seconds"));
            assertEquals(List.of(), nodes.stops);
            nodes.stop(1, 2);
            restoresIntoOneNode(expected, script);
            try (RealRedis redis = new RealRedis(folder.resolve("redis"))) {
                assertEquals(expected, contentAt(redis.port()));
                assertEquals(Bank.TOTAL, Bank.totalAt(redis.port()));
            }
        }
    }

    private void backUpThroughFailingNode(OperatedNodes nodes) throws Exception {
        Path target = folder.resolve("backups");
        var backup = CompletableFuture.supplyAsync(
                () -> nodes.run(BackupCommand.create(Map.of(), false), 3, "--max-rate 1 --to " + target));
        await("the backup has begun", () -> backup.isDone() || Files.exists(target.resolve("chunks")));
        nodes.stop(3);
        backup.get().assertIs(0, "is complete");
    }

    private void restoresIntoOneNode(List<String> expected, String script) throws Exception {
        try (OperatedNodes single = new OperatedNodes(folder.resolve("single"))) {
            single.form(1, "");
            single.run(new RestoreCommand(Map.of(), false), 1, "--from " + folder.resolve("backups"))
                    .assertIs(0, "Restored");
            assertEquals(expected, contentAt(single.plainPort(1)));
            assertEquals(Bank.TOTAL, Bank.totalAt(single.plainPort(1)));
            assertEquals("1", single.ask(1, "EVALSHA", script, "1", "paxos:key"));
            assertTrue(single.ask(1, "ACL", "USERS").contains("shop"));
        }
    }

    private static String metricsOf(MurmurNode node) throws IOException {
        try (InputStream page = URI.create("http://127.0.0.1:" + node.httpPort() + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void refusesUserWithoutAllKeys(OperatedNodes nodes) throws IOException {
        assertEquals("OK", nodes.ask(1, "ACL", "SETUSER", "shop", "on", ">secret", "+@all", "~shop:*"));
        try (RawClient client = nodes.connect(1)) {
            assertEquals("OK", client.ask("AUTH", "shop", "secret"));
            assertTrue(client.ask("KV.BACKUP", "CUT", "0", "HOLD", "id").startsWith("-NOPERM a backup reads all keys"));
        }
    }

    private static void fill(int port) throws IOException {
        List<String> replies = inEachNamespace(port, WRITES, LARGE_WRITES + numbered("SET @string%d value"));
        assertEquals(
                List.of(), replies.stream().filter(one -> one.startsWith("-")).toList());
    }

    private static List<String> contentAt(int port) throws IOException {
        return inEachNamespace(port, READS, LARGE_READS + numbered("GET @string%d"));
    }

    private static String numbered(String command) {
        return IntStream.range(0, STRINGS)
                .mapToObj(number -> command.replace("%d", Integer.toString(number)) + "\n")
                .collect(Collectors.joining());
    }

    private static List<String> inEachNamespace(int port, String inBothDatabases, String inFirstDatabase)
            throws IOException {
        List<String> replies = new ArrayList<>();
        try (RawClient client = new RawClient(port)) {
            for (String prefix : PREFIXES) {
                boolean isLeaderless = prefix.equals("active:") || prefix.equals("passive:");
                List<String> lines = (inBothDatabases + "SELECT 3\n" + inBothDatabases + "SELECT 0\n" + inFirstDatabase)
                        .lines()
                        .filter(line -> !isLeaderless || !line.matches(".*@(list|stream|long).*"))
                        .toList();
                lines.forEach(line -> send(client, line, prefix));
                for (int i = 0; i < lines.size(); i++) {
                    replies.add(client.read());
                }
            }
        }
        return replies;
    }

    private static void send(RawClient client, String line, String prefix) {
        try {
            client.send(RawClient.command(Stream.of(line.split(" ", -1))
                    .map(word -> word.replace('_', ' ').replace("@", prefix))
                    .toList()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
