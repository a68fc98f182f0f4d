package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.Backups;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.KeySink;
import io.murmur.backup.export.Layout;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.client.ChangeFeed;
import io.murmur.client.MurmurClient;
import io.murmur.client.NotExecutedException;
import io.murmur.client.data.Change;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Follows change feeds on one complete node, backs them up continuously, and restores moments.
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChangeFeedPathTest {

    private static final String SETTINGS = """
        murmur {
          namespaces {
            feed { protocol = raft, changes = 1h }
            small { protocol = raft, changes = 1h, changes-max = 64 KiB }
            late.protocol = raft
            undo { protocol = raft, changes = 1h }
            bank { protocol = raft, together = off, commit = three-phase, changes = 1h }
          }
          access.users {
            part { password = secret, rules = "+@all ~feed:_* ~feed:a*" }
            whole { password = secret, rules = "+@all %R~feed:*" }
          }
        }
        """;

    private static final int ACCOUNTS = 6;

    private Path folder;
    private OperatedNodes node;
    private TargetSession session;
    private MurmurClient client;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        node = Targets.start(folder.resolve("node"), SETTINGS);
        session = Targets.cluster(node.plainPort(1)).session();
        client = MurmurClient.connect(node.url(1));
    }

    @AfterAll
    void stop() throws IOException {
        client.close();
        session.close();
        node.close();
    }

    private String ask(String line) throws Exception {
        return textOf(session.send(0, (Object[]) line.split(" ", -1)));
    }

    private static String textOf(Reply reply) {
        return reply instanceof Reply.Array(var parts)
                ? parts.stream().map(ChangeFeedPathTest::textOf).collect(Collectors.joining(" "))
                : Resp.text(reply);
    }

    private static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    private static List<Change> take(ChangeFeed feed, int count) throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        while (changes.size() < count) {
            changes.addAll(feed.poll(Duration.ofSeconds(10)));
        }
        return changes;
    }

    private String run(int exitCode, CommandLine command, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        assertEquals(
                exitCode,
                command.setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler(new ErrorMessages())
                        .execute(arguments),
                output::toString);
        return output.toString();
    }

    private String backup(String action, String archive, String... options) {
        return backup(ExitCode.OK, action, archive, options);
    }

    private String backup(int exitCode, String action, String archive, String... options) {
        Stream<String> address = List.of("follow", "create").contains(action)
                ? Stream.of("--address", node.httpAddress(1))
                : Stream.of();
        return run(
                exitCode,
                BackupCommand.create(Map.of(), false),
                Stream.of(Stream.of(action, folder.resolve(archive).toString()), address, Stream.of(options))
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }

    private String restore(int exitCode, String archive, String options) {
        return run(
                exitCode,
                new CommandLine(new RestoreCommand(Map.of(), false)),
                ("--from " + folder.resolve(archive) + " --address " + node.httpAddress(1) + " " + options)
                        .split(" ", -1));
    }

    /// Returns a time after all earlier writes, and before all later ones.
    private long mark() throws Exception {
        long millis = client.call("KV.CHANGES", "undo")
                .asList()
                .getFirst()
                .get("time")
                .asLong();
        while (client.call("KV.CHANGES", "undo")
                        .asList()
                        .getFirst()
                        .get("complete")
                        .asLong()
                < millis) {
            Thread.onSpinWait();
        }
        return millis;
    }

    @Test
    void hasEveryChangeWithoutConditionsOrChance() throws Exception {
        ChangeFeed feed = client.changes("feed");
        for (String line : List.of(
                "SET feed:n 1 NX",
                "SET feed:n 2 NX",
                "INCR feed:n",
                "SADD feed:s a",
                "SADD feed:s a b",
                "SREM feed:s a",
                "SPOP feed:s",
                "HINCRBY feed:h f 3",
                "RENAME feed:h feed:g",
                "MSET feed:x 1 feed:y 2",
                "SET feed:e last PXAT 4102444800000",
                "PEXPIRE feed:e 1")) {
            ask(line);
        }

        List<Change> changes = take(feed, 13);

        assertEquals(
                List.of(
                        "write SET feed:n 1",
                        "write SET feed:n 2",
                        "write SADD feed:s a",
                        "write SADD feed:s a b",
                        "write SREM feed:s a",
                        "write DEL feed:s",
                        "write HSET feed:h f 3",
                        "write RENAME feed:h feed:g",
                        "write SET feed:x 1",
                        "write SET feed:y 2",
                        "write SET feed:e last PXAT 4102444800000"),
                changes.stream().limit(11).map(Change::toString).toList());
        assertNull(changes.getFirst().transaction());
        assertEquals(
                Objects.requireNonNull(changes.get(8).transaction()),
                changes.get(9).transaction());
        assertEquals("expired DEL feed:e", changes.getLast().toString());
        assertArrayEquals(Value.of("last").bytes(), changes.getLast().lastValue());
        ask("DEL feed:n");
        assertEquals(
                "[write DEL feed:n]",
                take(client.changes("feed", feed.position()), 1).toString());
    }

    /// A transaction removes the expiry time of a key, but commits only after that time and after the backup's cut.
    @Test
    void backupHasAKeyThatAnOpenTransactionHasRenewed() throws Exception {
        List<String> names = new ArrayList<>();
        List<CompletableFuture<Long>> renewals = new ArrayList<>();
        var throttle = new ReadThrottle(0, new ProgressLine(new PrintWriter(new StringWriter()), false));
        try (ClusterReader reader = new ClusterReader(Targets.cluster(node.plainPort(1)), throttle)) {

            reader.read(new KeySink() {
                @Override
                public void mark() {}

                @Override
                public void rewind() {}

                @Override
                public void beginPart(String namespace, int part) {
                    if (renewals.isEmpty()) {
                        renewals.add(assertDoesNotThrow(() -> renewWhileCommitsAreHeld(reader.layout())));
                    }
                }

                @Override
                public void add(DumpedKey key) {
                    names.add(key.key().toString());
                }

                @Override
                public void endPart() {}
            });
        }

        // On a slow machine, the key may expire before the transaction begins.
        assertTrue(renewals.getFirst().get() == 0 || names.contains("bank:renewed"), names::toString);
        ask("DEL bank:renewed bank:a bank:b bank:c");
    }

    private CompletableFuture<Long> renewWhileCommitsAreHeld(Layout layout) throws Exception {
        ask("SET bank:renewed v PX 500");
        long expiresAt = Long.parseLong(ask("PEXPIRETIME bank:renewed"));
        for (Layout.Namespace namespace : layout.namespaces()) {
            for (long group : namespace.name().equals("bank") ? namespace.groups() : List.<Long>of()) {
                ask("KV.BACKUP CUT " + group + " HOLD other");
            }
        }
        String script = "redis.call('mset', KEYS[2], 1, KEYS[3], 1, KEYS[4], 1) return redis.call('persist', KEYS[1])";
        CompletableFuture<Long> renewal = CompletableFuture.supplyAsync(
                () -> client.call("EVAL", script, 4, "bank:renewed", "bank:a", "bank:b", "bank:c")
                        .asLong(),
                Thread::startVirtualThread);
        await("the expiry time has passed", () -> System.currentTimeMillis() > expiresAt);
        return renewal;
    }

    @Test
    void isHiddenAndReadOnlyButHasConsumerGroups() throws Exception {
        assertSays("only Murmur can change", ask("XADD feed:__changes__ * a b"));
        assertSays("only Murmur can change", ask("DEL feed:__changes__"));
        assertSays("KV.CHANGES bank lists", ask("XLEN bank:__changes__"));
        assertEquals("", ask("KEYS *__changes__*"));
        assertEquals("OK", ask("XGROUP CREATE feed:__changes__ index $"));
        ask("SET feed:grouped 1");

        String read = ask("XREADGROUP GROUP index one STREAMS feed:__changes__ >");

        assertTrue(
                read.matches(
                        "feed:__changes__ \\S+ db 0 key feed:grouped time \\d+ cause write effect SET 1 feed:grouped 2"
                                + " 1"),
                read);
        assertEquals("1", ask("XACK feed:__changes__ index " + read.split(" ", -1)[1]));
        assertEquals("", ask("XREADGROUP GROUP index one STREAMS feed:__changes__ >"));
    }

    @Test
    void readerThatFallsBehindGetsAnError() throws Exception {
        ChangeFeed feed = client.changes("small");
        ask("XGROUP CREATE small:__changes__ slow 0");
        for (int i = 0; i < 40; i++) {
            ask("SET small:k " + "x".repeat(4_000));
        }

        assertEquals(
                "TRIMMED",
                assertThrows(NotExecutedException.class, () -> feed.poll(Duration.ZERO))
                        .errorCode());
        assertSays("TRIMMED", ask("XREADGROUP GROUP slow one STREAMS small:__changes__ >"));
        assertSays("TRIMMED", ask("XRANGE small:__changes__ (" + feed.position() + " +"));
        int kept =
                client.changes("small", ChangeFeed.OLDEST).poll(Duration.ZERO).size();
        assertTrue(kept >= 14 && kept <= 16, kept + " entries of 4 KB in 64 KiB");
    }

    @Test
    void needsReadRightsOnTheWholeNamespace() throws Exception {
        String script = "return redis.call('xlen', 'feed:__chan' .. 'ges__')";
        try (RawClient part = node.connect(1);
                RawClient whole = node.connect(1)) {
            assertEquals("OK", part.ask("AUTH", "part", "secret"));
            assertEquals("OK", whole.ask("AUTH", "whole", "secret"));
            assertSays("may not read all keys of the namespace", part.ask("XREAD", "STREAMS", "feed:__changes__", "0"));
            assertSays("may not read all keys of the namespace", part.ask("EVAL", script, "1", "feed:a"));
            assertSays("NOPERM", part.ask("KV.CHANGES", "feed"));
            assertFalse(whole.ask("XLEN", "feed:__changes__").contains("NOPERM"));
            assertSays("complete", whole.ask("KV.CHANGES", "feed"));
            assertSays("NOPERM", whole.ask("XLEN", "undo:__changes__"));
        }
    }

    @Test
    void planSwitchesItOn() throws Exception {
        assertSays("NOFEED", ask("KV.CHANGES late"));
        assertSays(
                "which has no change feed yet",
                node.plan(1, "namespace active changes=24h").output());
        ask("SET late:__changes__ mine");
        assertSays(
                "a key has the name of the change feed",
                node.plan(1, "namespace late changes=24h").output());
        ask("DEL late:__changes__");

        assertEquals(
                0, node.plan(1, "namespace late changes=24h changes-max=2GiB").exitCode());
        assertEquals(0, node.plan(1, "commit").exitCode());

        ChangeFeed feed = client.changes("late");
        ask("SET late:k v");
        assertEquals("[write SET late:k v]", take(feed, 1).toString());
    }

    @Test
    void undoesAFlushAndRestoresMoments() throws Exception {
        ask("RPUSH undo:list a b");
        ask("SET undo:old 1");
        assertSays("Every moment since", backup("follow", "undo", "--once"));
        for (String line : List.of(
                "RPUSH undo:list c",
                "LPOP undo:list",
                "RENAME undo:old undo:renamed",
                "XADD undo:stream 1-1 f v",
                "XGROUP CREATE undo:stream g 0",
                "XREADGROUP GROUP g c STREAMS undo:stream >",
                "KV.FENCE 7 SET undo:fenced 1",
                "HSET undo:hash f v",
                "HPEXPIREAT undo:hash 4102444800000 FIELDS 1 f")) {
            ask(line);
        }
        long moment = mark();
        assertFalse(backup("follow", "undo", "--once").contains("Making a backup"));
        // The rest is only in the live feed.
        ask("SET undo:last 1");
        ChangeFeed feed = client.changes("undo");
        assertSays(
                "no flush has deleted a key between",
                restore(ExitCode.FAILURE, "undo", "--before-flush --namespace undo"));
        ask("FLUSHALL");
        List<Change> flush = take(feed, 7);
        assertEquals("ECHO", flush.getFirst().command());
        if (flush.getFirst().time().isBefore(flush.getLast().time())) {
            long start = flush.getFirst().time().toEpochMilli();
            assertSays("a flush was deleting keys", restore(ExitCode.FAILURE, "undo", "--at " + start));
            // The flush may have begun earlier in other namespaces.
            assertSays(
                    "Choose --at " + (start - 1) + " for the millisecond before it",
                    restore(ExitCode.FAILURE, "undo", "--namespace undo --at " + start));
        }
        assertSays("To replay the change feed, add --at or --before-flush", restore(0, "undo", "--dry-run"));
        // This flush deletes nothing, so it is not the one to undo.
        ask("FLUSHALL");
        ask("KV.UNFENCE undo:fenced");
        ask("SET undo:newer 1");
        ask("SET undo:renamed newer");

        String report = restore(0, "undo", "--before-flush --dry-run --skip-namespace paxos");
        assertTrue(
                report.matches("(?s).*\n  default: to be restored as of [^\n]*, for lack of a change feed.\n.*"),
                report);
        assertSays("  paxos: not restored, because it is not selected.", report);
        assertSays("before the flush at", restore(0, "undo", "--before-flush --namespace undo"));

        assertEquals("b c", ask("LRANGE undo:list 0 -1"));
        assertEquals(" newer 1 1", ask("MGET undo:old undo:renamed undo:last undo:newer"));
        assertEquals("1 1-1 1-1 c 1", ask("XPENDING undo:stream g"));
        assertEquals("4102444800000", ask("HPEXPIRETIME undo:hash FIELDS 1 f"));
        assertSays("FENCED", ask("KV.FENCE 6 SET undo:fenced 2"));
        assertSays(
                "2 x would be deleted", restore(0, "undo", "--at " + moment + " --namespace undo --exact --dry-run"));
        restore(0, "undo", "--at " + moment + " --namespace undo --exact");
        assertEquals("1  ", ask("MGET undo:renamed undo:last undo:newer"));
        assertSays("is before the oldest moment", restore(ExitCode.FAILURE, "undo", "--at=-1h"));
        assertSays(
                "works in one namespace", restore(ExitCode.USAGE, "undo", "--at " + moment + " --prefix und --exact"));
        assertSays(
                "would delete all other keys",
                restore(ExitCode.USAGE, "undo", "--at " + moment + " --prefix undo: --as= --exact"));
        assertSays("is in the future", restore(ExitCode.FAILURE, "undo", "--at " + (moment + 3_600_000)));
        assertSays(
                "no backup was made while paxos had a change feed",
                restore(ExitCode.FAILURE, "undo", "--at now --namespace paxos"));
        assertSays("can be restored: ", backup("list", "undo"));
        assertSays("The change feeds are intact", backup("verify", "undo"));
    }

    @Test
    @Full
    void followerMakesANewBackupAfterAGapAndPruneKeepsWhatThatNeeds() throws Exception {
        backup("follow", "gap", "--once");
        ask("SET small:lost 1");
        long inGap = mark();
        for (int i = 0; i < 40; i++) {
            ask("SET small:k " + "x".repeat(4_000));
        }

        assertSays("It was trimmed", backup("follow", "gap", "--once"));
        assertSays(
                "The next moment that can be restored",
                restore(ExitCode.FAILURE, "gap", "--namespace small --at " + inGap));

        ask("SET small:k short");
        long moment = mark();
        backup("follow", "gap", "--once");
        assertSays("add --skip-namespace small", restore(ExitCode.FAILURE, "gap", "--at " + inGap));
        restore(0, "gap", "--dry-run --skip-namespace small --at " + inGap);
        assertSays("not counted by --keep: 2", backup("prune", "gap", "--keep=1"));
        restore(0, "gap", "--key small:k --as restored --at " + moment);
        assertEquals("short", ask("GET restored"));
        backup("create", "gap");
        ask("SET small:k later");
        backup("follow", "gap", "--once");
        assertSays("Backups kept: 1.", backup("prune", "gap", "--keep=1"));
        assertEquals(
                1,
                backup("list", "gap")
                        .lines()
                        .filter(line -> line.startsWith("Every moment"))
                        .count());
        assertSays("The change feeds are intact", backup("verify", "gap"));
        restore(0, "gap", "--key small:k --as restored --replace --at latest");
        assertEquals("later", ask("GET restored"));
    }

    @Test
    void rehearsesAndNoticesLostFiles() throws Exception {
        backup("follow", "lost", "--once");
        long before = mark();
        ask("RPUSH undo:rehearsed:list a");
        backup("follow", "lost", "--once");
        ask("RPUSH undo:rehearsed:list b");
        String rehearsal = backup("verify", "lost", "--rehearse");
        assertTrue(rehearsal.matches("(?s).*  undo: \\d+ keys?, as of [^\n]* and 1 change.\n.*"), rehearsal);
        String copy = "--key undo:rehearsed:list --as rehearsed --replace --at ";
        restore(0, "lost", copy + "latest");
        assertEquals("a", ask("LRANGE rehearsed 0 -1"));
        restore(0, "lost", copy + "now");
        assertEquals("a b", ask("LRANGE rehearsed 0 -1"));

        for (Path file : Backups.files(folder.resolve("lost/changes"))) {
            Files.delete(file);
        }
        assertSays("Lost by damage: undo of cluster", backup(ExitCode.REFUSED, "verify", "lost"));
        assertSays("has failed", backup(ExitCode.REFUSED, "verify", "lost", "--rehearse"));
        assertSays("add --accept-loss", restore(ExitCode.REFUSED, "lost", "--at latest --dry-run"));
        assertSays("for lack of later changes", restore(0, "lost", "--at latest --dry-run --accept-loss"));
        // The feeds still have the changes, so the follower needs no new backup.
        Files.delete(folder.resolve("lost/murmur-backups"));
        assertFalse(backup("follow", "lost", "--once").contains("Making a backup"));
        backup("verify", "lost");

        assertSays(
                "--exact deletes only under the same name",
                restore(ExitCode.FAILURE, "lost", "--prefix undo:typo: --as undo:rehearsed: --exact --at " + before));
        restore(0, "lost", "--prefix undo:rehearsed: --exact --at " + before);
        assertEquals("0", ask("EXISTS undo:rehearsed:list"));
        ask("DEL rehearsed");
    }

    @Test
    void transactionsAcrossGroupsAreWholeAtEveryMoment() throws Exception {
        List<String> accounts = IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> "bank:" + number)
                .toList();
        ask("MSET " + String.join(" 0 ", accounts) + " 0");
        backup("follow", "bank", "--once");
        ChangeFeed feed = client.changes("bank");
        IntStream.range(0, 24)
                .parallel()
                .forEach(number -> client.transaction(transaction -> {
                    transaction.increment(accounts.get(number % ACCOUNTS), -number - 1);
                    transaction.increment(accounts.get((number + 1) % ACCOUNTS), number + 1);
                }));
        List<Long> times = take(feed, 48).stream()
                .map(change -> change.time().toEpochMilli())
                .distinct()
                .sorted()
                .toList();
        mark();

        for (long millis : List.of(times.getFirst(), times.get(times.size() / 2), times.getLast())) {
            restore(0, "bank", "--prefix bank: --as copy- --exact --at " + millis);
            String balances = ask("MGET " + String.join(" ", accounts).replace("bank:", "copy-"));
            assertEquals(
                    0,
                    Stream.of(balances.split(" ", -1))
                            .mapToLong(Long::parseLong)
                            .sum(),
                    balances);
            assertNotEquals("0 0 0 0 0 0", balances);
        }
        assertEquals(
                ask("MGET " + String.join(" ", accounts)),
                ask("MGET " + String.join(" ", accounts).replace("bank:", "copy-")));
    }
}
