package io.murmur.cli.restore;

import static io.murmur.cli.restore.CommandRuns.assertSays;
import static io.murmur.cli.restore.CommandRuns.run;
import static io.murmur.cli.restore.CommandRuns.runFailing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.backup.export.Layout;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.backup.BackupCommand;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import io.murmur.transport.redis.Resp;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Backs up the replies of `KV.ONCE` on one real node, and retries the commands on another after a restore.
@Timeout(300)
final class ReplyBackupTest {

    private static final List<String> PREFIXES = List.of("", "spread:", "paxos:");
    /// More replies than fit into one page of a backup, or one command of a restore.
    private static final int MANY = 1_100;

    private static final int KEYS = 20;
    private static final String TRANSACTIONS = "murmur.namespaces.spread.commit = two-phase";

    @TempDir
    private Path folder;

    @Test
    void appliesRetriesOnceAfterARestore() throws Exception {
        backUp();
        try (OperatedNodes target = Targets.start(folder.resolve("target"), TRANSACTIONS);
                TargetSession client = Targets.cluster(target.plainPort(1)).session()) {
            assertFalse(restore(target, "--prefix", "spread:n1", "--as", "spread:other")
                    .contains("KV.ONCE"));
            client.sendOrThrow(0, "KV.ONCE", "ahead", "SEQ", 9, "INCR", "ahead");

            assertSays("Restored replies of KV.ONCE: " + (MANY + 6 * KEYS + 2) + ".", restore(target));

            for (String prefix : PREFIXES) {
                assertRetriesReturn(1, client, prefix);
                assertSays("SUPERSEDED", Resp.text(client.send(0, "KV.ONCE", "s0", "SEQ", 4, "INCR", prefix + "s0")));
                assertEquals(Reply.number(2), client.send(0, "KV.ONCE", "s0", "SEQ", 6, "INCR", prefix + "s0"));
            }
            assertSays("SUPERSEDED", Resp.text(client.send(0, "KV.ONCE", "ahead", "SEQ", 8, "INCR", "ahead")));
            incrementOftenAndTransfer(client);
            assertEquals(
                    List.of("" + MANY, "1", "-1"),
                    List.of(get(client, "many"), get(client, "spread:to"), get(client, "spread:from")));
        }
    }

    @Test
    @Full
    void followsKeysIntoOtherGroupsAndWarnsOfTheRest() throws Exception {
        backUp();
        String swapped = """
            murmur.namespaces {
              default.together = off
              spread.together = on
              paxos { protocol = raft, together = off }
            }
            """;
        try (OperatedNodes target = Targets.start(folder.resolve("target"), swapped);
                TargetSession client = Targets.cluster(target.plainPort(1)).session()) {
            assertSays(
                    "that this cluster cannot take: " + (MANY + 2 * KEYS + 1) + ". A retry of such a command executes"
                            + " again. Cause: the namespace default now has more groups.",
                    restore(target));

            assertRetriesReturn(1, client, "spread:");
            assertRetriesReturn(1, client, "paxos:");
            assertRetriesReturn(2, client, "");
            assertSays(
                    "damaged",
                    Resp.text(client.send(0, "KV.BACKUP", "REPLIES", firstGroup(client), "", "\1k12345678\0")));
        }
    }

    @Test
    @Full
    void restoresTheRepliesOfTheBackupOfAMoment() throws Exception {
        String feed = "murmur.namespaces.default.changes = 1h";
        try (OperatedNodes source = Targets.start(folder.resolve("source"), feed);
                TargetSession client = Targets.cluster(source.plainPort(1)).session()) {
            assertRetriesReturn(1, client, "");
            run(
                    BackupCommand.create(Map.of(), false),
                    "follow",
                    archive(),
                    "--once",
                    "--address",
                    source.httpAddress(1));
        }
        try (OperatedNodes target = Targets.start(folder.resolve("target"));
                TargetSession client = Targets.cluster(target.plainPort(1)).session()) {
            restore(target, "--at", "latest");

            assertRetriesReturn(1, client, "");
        }
    }

    @Test
    void warnsOfAMissingPermissionAndFailsOnOtherErrors() throws Exception {
        try (OperatedNodes node = Targets.start(folder.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            client.sendOrThrow(0, "SET", "paxos:full", "v".repeat(400_000));
            client.sendOrThrow(0, "KV.ONCE", "large", "GETDEL", "paxos:full");
            client.sendOrThrow(0, "SET", "key", "value");
            run(BackupCommand.create(Map.of(), false), "create", archive(), "--address", node.httpAddress(1));
        }
        try (OperatedNodes target = Targets.start(folder.resolve("target"));
                TargetSession client = Targets.cluster(target.plainPort(1)).session()) {
            client.sendOrThrow(0, "ACL", "SETUSER", "old", "on", ">secret", "allkeys", "+@all", "-kv.backup|replies");
            String[] arguments = {"--from", archive(), "--address", target.httpAddress(1), "--skip-users"};
            String warning = run(
                    new CommandLine(new RestoreCommand(Map.of("MURMUR_PASSWORD", "secret"), false)),
                    Stream.concat(Stream.of(arguments), Stream.of("--user", "old"))
                            .toArray(String[]::new));
            assertSays("cannot take: 1.", warning);
            assertSays("Cause: the user lacks a permission (NOPERM", warning);
            assertEquals("value", Resp.text(client.send(0, "GETDEL", "key")));

            // The register has no room for the reply.
            client.sendOrThrow(0, "RPUSH", "paxos:full", "a".repeat(900_000));
            client.sendOrThrow(0, "RPUSH", "paxos:full", "b".repeat(900_000));
            String error = runFailing(new CommandLine(new RestoreCommand(Map.of(), false)), arguments);
            assertSays("has refused replies of KV.ONCE: 1.", error);
            assertSays("TOOLARGE", error);
            assertFalse(error.contains("cannot take"), error);
            assertEquals("value", get(client, "key"));
        }
    }

    private static long firstGroup(TargetSession client) throws Exception {
        return Layout.parse(client.sendOrThrow(0, "KV.BACKUP", "LAYOUT"))
                .namespaces()
                .getFirst()
                .groups()
                .getFirst();
    }

    private void backUp() throws Exception {
        try (OperatedNodes source = Targets.start(folder.resolve("source"), TRANSACTIONS);
                TargetSession client = Targets.cluster(source.plainPort(1)).session()) {
            for (String prefix : PREFIXES) {
                assertRetriesReturn(1, client, prefix);
            }
            incrementOftenAndTransfer(client);
            client.sendOrThrow(0, "KV.ONCE", "ahead", "SEQ", 3, "INCR", "ahead");
            run(BackupCommand.create(Map.of(), false), "create", archive(), "--address", source.httpAddress(1));
        }
        assertSays(
                "intact: " + (6 * KEYS + 4) + " keys",
                run(BackupCommand.create(Map.of(), false), "--verify", archive()));
    }

    /// Increments keys in many slots and two databases, with both forms of `KV.ONCE`.
    private static void assertRetriesReturn(int expected, TargetSession client, String prefix) throws Exception {
        for (int i = 0; i < KEYS; i++) {
            assertEquals(Reply.number(expected), client.send(3, "KV.ONCE", "n" + i, "INCR", prefix + "n" + i));
            assertEquals(
                    Reply.number(expected), client.send(0, "KV.ONCE", "s" + i, "SEQ", 5, "INCR", prefix + "s" + i));
        }
    }

    private static void incrementOftenAndTransfer(TargetSession client) throws Exception {
        client.sendAll(IntStream.range(0, MANY)
                .mapToObj(i -> new TargetCommand(0, Resp.request("KV.ONCE", "many" + i, "INCR", "many")))
                .toList());
        List<Reply> replies = client.sendWithoutRetry(Stream.of(
                        "MULTI", "DECR spread:from", "INCR spread:to", "KV.ONCE transfer EXEC")
                .map(line -> new TargetCommand(0, Resp.requestOf(List.of(line.split(" ", -1)))))
                .toList());
        assertEquals(Reply.array(Reply.number(-1), Reply.number(1)), replies.getLast());
    }

    private static String get(TargetSession client, String key) throws Exception {
        return Resp.text(client.send(0, "GET", key));
    }

    private String archive() {
        return folder.resolve("backups").toString();
    }

    private String restore(OperatedNodes node, String... options) {
        return run(
                new CommandLine(new RestoreCommand(Map.of(), false)),
                Stream.concat(Stream.of("--from", archive(), "--address", node.httpAddress(1)), Stream.of(options))
                        .toArray(String[]::new));
    }
}
