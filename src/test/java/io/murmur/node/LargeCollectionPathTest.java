package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.explain.ExplainCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests large leaderless collections on three nodes in this process. The same commands on a `raft` key give the
/// expected replies.
@Execution(ExecutionMode.CONCURRENT)
final class LargeCollectionPathTest {
    /// Only the full tier exceeds 20,000 elements, above which a copy or backup takes several pages.
    private static final int ELEMENTS = Tier.choose(5_500, 20_500);

    private static final int PER_COMMAND = 500;
    private static final String COMMANDS = """
        ZCARD @z
        ZRANGE @z 5000 5002 WITHSCORES
        ZRANK @z m77
        ZINCRBY @z 0.5 m77
        ZINCRBY @z 2 m77
        ZADD @z 1 m1 2 new
        ZREM @z m2 m3 none
        ZREMRANGEBYSCORE @z 100 199
        HSET @h f1 7 new 1
        HINCRBY @h f1 1
        HPEXPIREAT @h 99999999999999 FIELDS 1 f2
        HDEL @h f3 none
        SADD @h wrong
        GET @h
        SADD @{s}small m1 none
        SINTER @s @{s}small
        SUNIONSTORE @{s}copy @s
        SINTER @{s}copy @{s}small
        ZINTERSTORE @both 2 @s @z
        PEXPIREAT @z 99999999999999
        RENAME @z @renamed
        EXISTS @z
        """;
    private static final String READS = """
        ZRANGE @renamed 0 -1 WITHSCORES
        PEXPIRETIME @renamed
        ZRANGE @both 0 -1 WITHSCORES
        TYPE @h
        HLEN @h
        HMGET @h f1 f2 f3 f499
        HPEXPIRETIME @h FIELDS 2 f1 f2
        SORT @s ALPHA
        """;

    @Test
    void servesRepairsAndRestoresLargeCollections(@TempDir Path folder) throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder).behindProxy()) {
            nodes.form(3, "murmur.redis.command-timeout = 30 s");
            nodes.awaitFeature("leaderless-commands");
            nodes.writeAll(1, "ready");
            fill(nodes, "");
            List<String> replies = ask(nodes, 1, "", COMMANDS);
            List<String> content = ask(nodes, 1, "", READS);
            nodes.stop(3);
            await(
                    "the node is missed",
                    () -> ask(nodes, 1, "active:", "DEL" + words(" @none#", 0)).equals(List.of("0"))
                            && ask(nodes, 2, "active:", "DEL" + words(" @none#", 0))
                                    .equals(List.of("0")));
            fill(nodes, "active:");
            assertEquals(replies, ask(nodes, 2, "active:", COMMANDS));
            pipelinedReadsKeepTheirPlace(nodes);

            nodes.start(3);
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitAll(3, "ready");
            await("the returned node serves the rows", () -> content.equals(ask(nodes, 3, "active:", READS)));
            nodes.run(new ExplainCommand(Map.of()), 1, "active:h").assertIs(0, "it is a large hash");

            Path backups = folder.resolve("backups");
            nodes.run(BackupCommand.create(Map.of(), false), 1, "--to " + backups)
                    .assertIs(0, "is complete");
            assertEquals("OK", nodes.ask(1, "FLUSHALL"));
            assertEquals("0", nodes.ask(1, "ZCARD", "active:renamed"));
            nodes.run(new RestoreCommand(Map.of(), false), 1, "--from " + backups)
                    .assertIs(0, "Restored");
            assertEquals(content, ask(nodes, 1, "active:", READS));
            renamesConserveCounts(nodes);
            if (Tier.isFull()) {
                renameTakesWholeWriteAtLaggingReplica(nodes, 2);
                renameTakesWholeWriteAtLaggingReplica(nodes, 3);
            }
            assertEquals(List.of(), nodes.stops);
        }
    }

    /// One client counts while another renames the key. In the full tier, the key has several pages.
    private static void renamesConserveCounts(OperatedNodes nodes) throws Exception {
        var isDone = new AtomicBoolean();
        var counting = new FutureTask<>(() -> {
            long counted = 0;
            try (RawClient client = nodes.connect(2)) {
                for (; !isDone.get(); counted++) {
                    client.send(RawClient.command(List.of("HINCRBY", "active:c", "n" + counted % 3, "1")));
                    Long.parseLong(client.read());
                }
            }
            return counted;
        });
        int size = Tier.choose(PER_COMMAND, ELEMENTS);
        Thread counter = Thread.ofVirtual().unstarted(counting);
        try {
            for (int round = 0; round < 2; round++) {
                for (int from = 0; from < size; from += PER_COMMAND) {
                    ask(nodes, 1, "active:", "HSET @c" + words(" f# 0", from));
                }
                if (round == 0) {
                    counter.start();
                }
                await(
                        "the client counts",
                        () -> nodes.ask(1, "HEXISTS", "active:c", "n2").equals("1"));
                assertEquals(
                        List.of("OK", "" + (size + 3)),
                        ask(nodes, 1, "active:", "RENAME @c @c#\nHLEN @c#".replace("#", "" + round)));
            }
        } finally {
            isDone.set(true);
        }
        long left = counting.get();
        for (String key : List.of("active:c", "active:c0", "active:c1")) {
            for (int field = 0; field < 3; field++) {
                left -= Long.parseLong(
                        nodes.ask(3, "HEXISTS", key, "n" + field).equals("1")
                                ? nodes.ask(3, "HGET", key, "n" + field).replace("\"", "")
                                : "0");
            }
        }
        assertEquals(0, left);
    }

    /// The replica misses a write, which has too many elements to reach it in one piece. It renames the key while it
    /// catches up.
    private static void renameTakesWholeWriteAtLaggingReplica(OperatedNodes nodes, int node) throws Exception {
        String prefix = "passive:{lag}" + node;
        String members = IntStream.range(0, 11_000).mapToObj(i -> " m" + i).collect(Collectors.joining());
        nodes.isolate(node, true);
        // Until node 1 notices the cut too, it may forward the write to that node, and then replies `UNKNOWN`.
        await("the node is cut off", () -> nodes.reachedBy(node) == 1 && nodes.reachedBy(1) == 2);
        assertEquals(List.of("11000"), ask(nodes, 1, prefix, "SADD @old" + members));
        assertEquals(List.of("0"), ask(nodes, node, prefix, "SCARD @old"));
        nodes.isolate(node, false);
        await(
                "the key is renamed",
                () -> ask(nodes, node, prefix, "RENAME @old @new").equals(List.of("OK")));
        await(
                "all members have moved",
                () -> ask(nodes, 1, prefix, "SCARD @new\nEXISTS @old").equals(List.of("11000", "0")));
    }

    private static void fill(OperatedNodes nodes, String prefix) throws IOException {
        StringBuilder commands = new StringBuilder("SADD @s" + words(" m#", 0) + "HSET @h" + words(" f# #", 0));
        for (int from = 0; from < ELEMENTS; from += PER_COMMAND) {
            commands.append("ZADD @z").append(words(" # m#", from));
        }
        assertEquals(Set.of(Integer.toString(PER_COMMAND)), Set.copyOf(ask(nodes, 1, prefix, commands.toString())));
    }

    private static String words(String pattern, int from) {
        return IntStream.range(from, from + PER_COMMAND)
                .mapToObj(i -> pattern.replace("#", Integer.toString(i)))
                .collect(Collectors.joining("", "", "\n"));
    }

    private static void pipelinedReadsKeepTheirPlace(OperatedNodes nodes) throws IOException {
        try (RawClient client = nodes.connect(1)) {
            client.send((RawClient.command(List.of("SADD", "active:s", "x"))
                            + RawClient.command(List.of("SINTERCARD", "2", "active:s", "active:s"))
                            + RawClient.command(List.of("SCARD", "active:s"))
                            + RawClient.command(List.of("SREM", "active:s", "x")))
                    .repeat(10));
            for (int round = 0; round < 10; round++) {
                assertEquals(
                        List.of("1", "501", "501", "1"),
                        List.of(client.read(), client.read(), client.read(), client.read()));
            }
        }
    }

    private static List<String> ask(OperatedNodes nodes, int node, String prefix, String commands) throws IOException {
        List<String> replies = new ArrayList<>();
        for (String command : commands.replace("@", prefix).lines().toList()) {
            replies.add(nodes.ask(node, command.split(" ", -1)));
        }
        return replies;
    }
}
