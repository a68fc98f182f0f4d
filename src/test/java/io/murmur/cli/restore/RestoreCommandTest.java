package io.murmur.cli.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.backup.restore.TokenRestore;
import io.murmur.cli.backup.ArchiveOptions;
import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import picocli.CommandLine;

/// Restores generated backups into a real node. Each test uses its own keys and users.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("RestoreCommandTest")
final class RestoreCommandTest {

    private static final long FAR = 4_000_000_000_000L;

    private OperatedNodes node;
    private TargetSession session;
    private Path directory;
    private String clusterId;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        node = Targets.start(folder);
        session = Targets.cluster(node.plainPort(1)).session();
    }

    @BeforeEach
    void chooseTarget(@TempDir Path folder) {
        directory = folder;
        clusterId = "another cluster";
    }

    @AfterAll
    void stop() throws IOException {
        session.close();
        node.close();
    }

    private static DumpedKey text(String name, String value) {
        return key(Key.of(name), DumpedKey.NEVER, new Content.Text(Value.of(value)));
    }

    private static DumpedKey key(Key key, long expiresAt, Content content) {
        return new DumpedKey(key, expiresAt, Value.ofOwned(DumpWriter.write(content)));
    }

    private Manifest backUp(DumpedKey... keys) throws Exception {
        return backUp(List.of(), List.of(), 0, keys);
    }

    /// Writes a backup. The text before the colon in a key is the key's namespace.
    private Manifest backUp(List<String> users, List<String> scripts, long token, DumpedKey... keys) throws Exception {
        Map<String, List<DumpedKey>> parts = Stream.of(keys)
                .sorted(Comparator.comparing(DumpedKey::key))
                .collect(Collectors.groupingBy(key -> namespaceOf(key.key().toString())));
        try (Archive archive = new ArchiveOptions(Map.of()).opener().openOrCreate(directory.toString());
                BackupWriter writer = archive.beginBackup(clusterId)) {
            List<ClusterState.Namespace> namespaces = new ArrayList<>();
            for (Map.Entry<String, List<DumpedKey>> namespace : parts.entrySet()) {
                namespaces.add(new ClusterState.Namespace(
                        namespace.getKey(), "raft", List.of(namespace.getKey(), "protocol=raft")));
                BackupWriter.Part part = writer.part(namespace.getKey(), 0);
                for (DumpedKey key : namespace.getValue()) {
                    part.add(key);
                }
                part.finish();
            }
            return writer.commit(new ClusterState(Instant.now(), namespaces, users, scripts, Map.of("default", token)));
        }
    }

    private static String namespaceOf(String key) {
        return key.contains(":") ? key.substring(0, key.indexOf(':')) : "default";
    }

    private String restore(int exitCode, String... options) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String[] arguments = Stream.concat(
                        Stream.of("--from", directory.toString(), "--address", node.httpAddress(1)), Stream.of(options))
                .toArray(String[]::new);
        int actual = new CommandLine(new RestoreCommand(Map.of(), false))
                .setExecutionExceptionHandler(new ErrorMessages())
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        assertEquals(exitCode, actual, output::toString);
        return output.toString();
    }

    private String ask(Object... words) throws Exception {
        return Resp.text(session.sendOrThrow(0, words));
    }

    private static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    @Test
    void restoresEverythingAndOverwritesOnlyOnRequest() throws Exception {
        Content value = new Content.Text(Value.of("old"));
        backUp(
                List.of("user added on nopass ~a* resetchannels +get", "user changed off resetchannels -@all"),
                List.of("return 'restored'"),
                0,
                text("full", "old"),
                text("active:full", "old"),
                text("paxos:full", "old"),
                key(Key.of("full-expired"), 1, value),
                key(Key.inDatabase(2, Value.of("full").bytes()), FAR, value));
        ask("SET", "full", "new");
        ask("ACL", "SETUSER", "changed", "on");

        assertSays("1 key exists, and would be left", restore(ExitCode.OK, "--dry-run"));
        assertEquals("0", ask("EXISTS", "active:full"));
        assertFalse(users().contains("added"));

        assertSays("Restored 3 keys", restore(ExitCode.OK));
        assertEquals(
                List.of("new", "old", "old"),
                List.of(ask("GET", "full"), ask("GET", "active:full"), ask("GET", "paxos:full")));
        assertEquals(Reply.number(FAR), session.send(2, "PEXPIRETIME", "full"));
        assertEquals("0", ask("EXISTS", "full-expired"));
        byte[] hash = MessageDigest.getInstance("SHA-1")
                .digest(Value.of("return 'restored'").bytes());
        assertEquals("restored", ask("EVALSHA", HexFormat.of().formatHex(hash), 0));
        assertSays("user added on nopass ~a*", users());
        assertSays("user changed on", users());

        restore(ExitCode.OK, "--replace", "--skip-users");
        assertEquals("old", ask("GET", "full"));
        assertSays("user changed on", users());
        restore(ExitCode.OK, "--replace");
        assertSays("user changed off", users());
    }

    @Test
    void doesNotRemovePasswords() throws Exception {
        backUp(List.of("user guarded on nopass ~* resetchannels +@all"), List.of(), 0);
        ask("ACL", "SETUSER", "guarded", "on", ">secret");
        String before = users();
        assertSays("without a password: guarded", restore(ExitCode.OK, "--replace"));
        assertEquals(before, users());
    }

    @Test
    void requiresBackupNameIfNewestMayBeWrong() throws Exception {
        String wanted = backUp(text("chosen", "production")).name();
        backUp();
        assertSays("--backup " + wanted, restore(ExitCode.USAGE));
        clusterId = "a third cluster";
        backUp(text("chosen", "staging"));
        assertSays("several clusters", restore(ExitCode.USAGE));
        restore(ExitCode.OK, "--backup", wanted);
        assertEquals("production", ask("GET", "chosen"));
    }

    private String users() throws Exception {
        return Resp.elements(session.sendOrThrow(0, "ACL", "LIST")).stream()
                .map(Resp::text)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void restoresSomeKeysUnderOtherNames() throws Exception {
        String older = backUp(text("some1", "older")).name();
        backUp(text("some1", "a"), text("some12", "b"), text("somebody", "c"), text("spread:some", "d"));

        assertSays("Restored 1 key.", restore(ExitCode.OK, "--key", "some1", "--as", "one", "--backup", older));
        assertSays("Restored 2 keys", restore(ExitCode.OK, "--prefix", "some1", "--as", "active:p"));
        assertSays("Restored 1 key.", restore(ExitCode.OK, "--namespace", "spread", "--as", "paxos"));
        assertSays("Restored 3 keys", restore(ExitCode.OK, "--namespace", "default", "--as", "spread"));
        assertEquals(
                List.of("older", "b", "d", "c"),
                List.of(
                        ask("GET", "one"),
                        ask("GET", "active:p2"),
                        ask("GET", "paxos:some"),
                        ask("GET", "spread:somebody")));
        assertEquals("0", ask("EXISTS", "some1"));

        assertSays("no key that matches", restore(ExitCode.FAILURE, "--key", "some"));
        assertSays("no key that matches", restore(ExitCode.FAILURE, "--key", "some1", "--database", "1"));
        assertSays("has no namespace other", restore(ExitCode.FAILURE, "--namespace", "other"));
        restore(ExitCode.OK, "--hex", "--key", "736f6d6531", "--as", "ff00");
        assertEquals("a", ask("GET", new byte[] {-1, 0}));
        restore(ExitCode.USAGE, "--hex", "--key", "some1");
        restore(ExitCode.USAGE, "--prefix", "", "--replace");
        restore(ExitCode.USAGE, "--key", "some1", "--as", "");
        restore(ExitCode.USAGE, "--as", "x");
        restore(ExitCode.USAGE, "--key", "a", "--prefix", "b");
    }

    @Test
    void printsThePlanForMissingNamespace() throws Exception {
        backUp(text("shop:1", "a"), text("beside-shop", "b"));
        assertSays(
                "bin/murmur plan namespace shop protocol=raft\n  bin/murmur plan commit\n", restore(ExitCode.FAILURE));
        assertSays("bin/murmur plan namespace shop", restore(ExitCode.FAILURE, "--prefix", "sh"));
        assertSays(
                "bin/murmur plan namespace store", restore(ExitCode.FAILURE, "--namespace", "shop", "--as", "store"));
        assertEquals("0", ask("EXISTS", "shop:1", "beside-shop"));
        restore(ExitCode.OK, "--into-default");
        assertEquals("a", ask("GET", "shop:1"));
    }

    @Test
    void reportsIncompatibleKeysBeforeWriting() throws Exception {
        backUp(text("active:fits", "a"), key(Key.of("active:stream"), DumpedKey.NEVER, emptyStream()));
        assertSays(
                "1 x a stream, which the active namespace \"active\" cannot hold\n      active:stream",
                restore(ExitCode.FAILURE));
        assertEquals("0", ask("EXISTS", "active:fits"));
        restore(ExitCode.OK, "--skip-unsupported");
        assertEquals("a", ask("GET", "active:fits"));
    }

    @Test
    void restoresExpiringFieldsIntoALeaderlessNamespace() throws Exception {
        SequencedMap<Value, Value> fields = new TreeMap<>(Map.of(Value.of("f"), Value.of("v")));
        Map<Value, Long> expiresAt = Map.of(Value.of("f"), 4_000_000_000_001L);
        SequencedMap<Value, Value> tooMany = new TreeMap<>(fields);
        IntStream.range(0, 10_000).forEach(i -> tooMany.put(Value.of("f" + i), Value.EMPTY));
        backUp(
                key(Key.of("active:fields"), DumpedKey.NEVER, new Content.ExpiringHash(fields, expiresAt)),
                key(Key.of("active:many-fields"), DumpedKey.NEVER, new Content.ExpiringHash(tooMany, expiresAt)));
        restore(ExitCode.OK);
        assertEquals("10001", ask("HLEN", "active:many-fields"));
        assertEquals(
                Reply.array(Reply.number(4_000_000_000_001L)),
                session.send(0, "HPEXPIRETIME", "active:fields", "FIELDS", 1, "f"));
    }

    @Test
    void namesAndCountsEveryKeyThatWillNotWorkAsBefore() throws Exception {
        Content stream = emptyStream();
        SequencedMap<Value, Value> fields = new TreeMap<>(Map.of(Value.of("f"), Value.of("v")));
        backUp(Stream.concat(
                        IntStream.range(10, 35)
                                .mapToObj(i -> key(Key.of("active:stream" + i), DumpedKey.NEVER, stream)),
                        Stream.of(
                                text("active:lock", "1798321500123000:me"),
                                text("k".repeat(5000), "too long a name"),
                                key(Key.of("active:old"), 1, stream),
                                key(
                                        Key.of("old-fields"),
                                        DumpedKey.NEVER,
                                        new Content.ExpiringHash(fields, Map.of(Value.of("f"), 1L)))))
                .toArray(DumpedKey[]::new));
        String report = restore(ExitCode.FAILURE).replaceAll(" +", " ");
        assertSays("active (raft) active (active) 1\n", report);
        assertSays("default (raft) default (raft) 0\n", report);
        assertSays("Left out as expired: 2 keys", report);
        assertSays("1 x a key that is longer than", report);
        assertSays("\n and 5 more", report);
        assertSays("APPEND and SETBIT\n active:lock\nAdd --all-names", report);

        String full = restore(ExitCode.OK, "--skip-unfit", "--all-names");
        IntStream.range(10, 35).forEach(i -> assertSays("Does not fit: active:stream" + i + ": a stream", full));
        assertSays("Restored 1 key", full);
        assertSays("Not replaced: 26 keys", restore(ExitCode.OK, "--skip-unfit", "--replace"));
    }

    /// Both payloads are far below 2 MiB, but a sorted set stores each member twice.
    @Test
    void countsTheOverheadOfPaxosKeys() throws Exception {
        backUp(ranking("paxos:small", 7_000), ranking("paxos:large", 9_500));
        assertSays("cannot hold\n      paxos:large\n", restore(ExitCode.OK, "--skip-unfit"));
        assertEquals("7000", ask("ZCARD", "paxos:small"));
        assertSays(
                "TOOLARGE",
                Resp.text(session.send(
                        0, "RESTORE", "paxos:large", 0, ranking("", 9_500).payload())));
    }

    private static DumpedKey ranking(String name, int members) {
        SequencedMap<Value, Value> held = new TreeMap<>();
        IntStream.range(0, members).forEach(i -> held.put(Value.of(i + "m".repeat(96)), DumpReader.score(i)));
        return key(Key.of(name), DumpedKey.NEVER, new Content.Elements(KeyType.SORTED_SET, held));
    }

    @Test
    void failsIfTheClusterRefusesKey() throws Exception {
        backUp(new DumpedKey(Key.of("refused"), DumpedKey.NEVER, Value.of("not a payload of DUMP")));
        assertSays("the cluster has refused 1 key", restore(ExitCode.FAILURE));
    }

    @Test
    void writesNothingFromDamagedBackup() throws Exception {
        Manifest backup = backUp(IntStream.range(0, 3000)
                .mapToObj(i -> text("damaged" + i, "x".repeat(500)))
                .toArray(DumpedKey[]::new));
        String last = backup.parts().getFirst().layers().getFirst().chunks().getLast();
        Files.delete(directory.resolve("chunks/" + last.substring(0, 2) + "/" + last));
        assertSays(last + " is missing", restore(ExitCode.REFUSED));
        assertEquals(List.of(), Resp.elements(session.sendOrThrow(0, "KEYS", "damaged*")));
    }

    @Test
    void keepsFencingTokensIncreasing() throws Exception {
        List<String> locks = List.of("lock", "spread:lock", "paxos:lock");
        backUp(List.of(), List.of(), FAR * 1000, text("fenced", "a"));
        restore(ExitCode.OK, "--dry-run");
        restore(ExitCode.OK, "--allow-lower-tokens");
        for (String lock : locks) {
            assertTrue(nextToken(lock) < FAR * 1000);
        }
        restore(ExitCode.OK);
        for (String lock : locks) {
            assertEquals(FAR * 1000 + 1, nextToken(lock));
        }
        restore(ExitCode.OK);
        for (String lock : locks) {
            assertEquals(FAR * 1000 + 2, nextToken(lock));
        }
    }

    private long nextToken(String lock) throws Exception {
        ask("DEL", lock);
        return Long.parseLong(ask("KV.LOCK", lock, "me", 600_000));
    }

    @Test
    void failsIfClocksAreBehindAndCountersCannotBeRaised() {
        CommandFailed failed = assertThrows(
                CommandFailed.class,
                () -> TokenRestore.awaitClocks(
                        FAR * 1000, Targets.cluster(node.plainPort(1)), new PrintWriter(new StringWriter())));
        assertSays("new fencing tokens would be lower", String.valueOf(failed.getMessage()));
    }

    @Test
    void changesTheUsersOfItsOwnClusterOnlyWhenAsked() throws Exception {
        clusterId = Resp.text(
                Resp.elements(session.sendOrThrow(0, "KV.BACKUP", "LAYOUT")).getFirst());
        ask("ACL", "SETUSER", "fired", "on", ">leaked");
        ask("ACL", "SETUSER", "rotated", "on", ">leaked");
        String before = users();
        backUp(before.lines().toList(), List.of(), 0);
        ask("ACL", "DELUSER", "fired");
        ask("ACL", "SETUSER", "rotated", "resetpass", ">new");
        String after = users();

        assertSays("without --users: fired, rotated", restore(ExitCode.OK));
        restore(ExitCode.OK, "--replace");
        restore(ExitCode.USAGE, "--users", "--skip-users");
        restore(ExitCode.USAGE, "--users", "--database", "0");
        assertEquals(after, users());
        assertSays("Restored 1 user.", restore(ExitCode.OK, "--users"));
        restore(ExitCode.OK, "--users", "--replace");
        assertEquals(before, users());
    }

    @Test
    void listsExistingKeysThatDiffer() throws Exception {
        backUp(text("kept-equal", "a"), text("kept-type", "a"), text("paxos:kept", "a"), text("active:kept", "a"));
        ask("SET", "kept-equal", "a");
        ask("RPUSH", "kept-type", "a");
        ask("SET", "paxos:kept", "b");
        ask("SET", "active:kept", "a", "PXAT", FAR);
        for (String output : List.of(restore(ExitCode.OK, "--dry-run"), restore(ExitCode.OK))) {
            assertSays("4 keys exist", output);
            assertSays("2 x another value", output);
            assertSays("kept-type", output);
            assertSays("1 x another expiry time\n      active:kept", output);
            assertFalse(output.contains("kept-equal"), output);
        }
        assertSays("Differs: paxos:kept: another value", restore(ExitCode.OK, "--all-names"));
    }

    @Test
    void saysHowToRerunWithTheSameBackup() throws Exception {
        backUp(text("rerun", "a"));
        try (Archive archive = new ArchiveOptions(Map.of()).opener().open(directory.toString())) {
            assertSays("run it again with --backup " + archive.backupNames().getLast(), restore(ExitCode.OK));
        }
    }

    @Test
    void doesNotRequireNamespaceWithNothingToRestore() throws Exception {
        var unused = new ClusterState.Namespace("unused", "raft", List.of("unused", "protocol=raft"));
        try (Archive archive = new ArchiveOptions(Map.of()).opener().openOrCreate(directory.toString());
                BackupWriter writer = archive.beginBackup(clusterId)) {
            writer.commit(new ClusterState(Instant.now(), List.of(unused), List.of(), List.of(), Map.of()));
        }
        assertSays("bin/murmur plan namespace unused protocol=raft", restore(ExitCode.OK));

        backUp(
                text("unused:key", "a"),
                key(Key.inDatabase(1, Value.of("used").bytes()), FAR, new Content.Text(Value.EMPTY)));
        assertSays("Restored 1 key", restore(ExitCode.OK, "--database", "1"));
    }

    @Test
    @Full
    void restoresFunctionsAndOverwritesThemOnlyOnRequest() throws Exception {
        String source = "#!lua name=%s\nredis.register_function('%s', function() return %d end)";
        session.sendOrThrow(0, "FUNCTION", "LOAD", source.formatted("a", "f", 1));
        session.sendOrThrow(0, "FUNCTION", "LOAD", source.formatted("b", "g", 2));
        session.sendOrThrow(0, "SET", "beside-functions", "value");
        // These are the rules that the manual names for backups.
        session.sendOrThrow(
                0,
                "ACL",
                "SETUSER",
                "copier",
                "on",
                ">secret",
                "allkeys",
                "+@admin",
                "+info",
                "+cluster|info",
                "+kv.topology");
        StringWriter errors = new StringWriter();
        int exitCode = BackupCommand.create(Map.of("MURMUR_PASSWORD", "secret"), false)
                .setOut(new PrintWriter(errors))
                .setErr(new PrintWriter(errors))
                .execute("create", directory.toString(), "--address", node.httpAddress(1), "--user", "copier");
        assertEquals(0, exitCode, errors::toString);
        assertTrue(Files.readString(directory.resolve("murmur-backups")).contains("format 3"));
        session.sendOrThrow(0, "ACL", "DELUSER", "copier");

        session.sendOrThrow(0, "FUNCTION", "FLUSH");
        session.sendOrThrow(0, "FUNCTION", "LOAD", source.formatted("other", "g", 3));
        assertTrue(restore(1).contains("1 x a library of functions that Murmur cannot load"));
        restore(0, "--dry-run", "--skip-unfit");
        restore(0, "--key", "beside-functions");
        assertEquals(1, Resp.elements(session.send(0, "FUNCTION", "LIST")).size());
        assertTrue(restore(0, "--skip-unfit").contains("Restored 1 library of functions."));
        assertEquals(Reply.number(1), session.send(0, "FCALL", "f", 0));

        session.sendOrThrow(0, "FUNCTION", "DELETE", "other");
        session.sendOrThrow(0, "FUNCTION", "LOAD", "REPLACE", source.formatted("a", "f", 4));
        assertTrue(restore(0).contains("These libraries stay unchanged"));
        assertEquals(Reply.number(4), session.send(0, "FCALL", "f", 0));
        assertEquals(Reply.number(2), session.send(0, "FCALL", "g", 0));
        restore(0, "--replace");
        assertEquals(Reply.number(1), session.send(0, "FCALL", "f", 0));

        // A later backup that has only fences must not lower the format.
        session.sendOrThrow(0, "FUNCTION", "FLUSH");
        session.sendOrThrow(0, "KV.FENCE", 1, "GET", "beside-functions");
        assertEquals(
                0,
                BackupCommand.create(Map.of(), false)
                        .setOut(new PrintWriter(errors))
                        .execute("create", directory.toString(), "--address", node.httpAddress(1)));
        assertTrue(Files.readString(directory.resolve("murmur-backups")).contains("format 3"));
    }

    private static Content emptyStream() {
        return new StreamContent(List.of(), new StreamId(1, 0), new StreamId(0, 0), 1, List.of());
    }

    @Test
    void keepsTheExpiryTimeOfASiblingUnderANewName() throws Exception {
        DumpedKey shown = text("active:expiring", "expired");
        backUp(new DumpedKey(shown.key(), 1, shown.payload(), List.of(Value.of("older")), List.of(FAR)));
        restore(0, "--key", "active:expiring", "--as", "active:renamed");
        assertEquals("older", ask("GET", "active:renamed"));
        assertEquals(Reply.number(FAR), session.send(0, "PEXPIRETIME", "active:renamed"));
    }
}
