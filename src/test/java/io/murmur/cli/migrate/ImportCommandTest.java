package io.murmur.cli.migrate;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.ReadThrottle;
import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.backup.migrate.source.SourceKeys;
import io.murmur.backup.migrate.source.SourceServers;
import io.murmur.backup.migrate.source.SourceUrl;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.export.ExportCommand;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.server.redis.fixture.RealRedis;
import io.murmur.testing.Full;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Imports keys from a real Redis server, and from its files, into a real node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("ImportCommandTest")
final class ImportCommandTest {

    private static final String ALL_TYPES = """
        SET text hello PXAT 4000000000000
        SET number 12
        RPUSH list a 2 c
        HSET hash f 1 g two
        SADD set 1 2 3
        ZADD ranking 0.1 a -inf b
        PFADD visitors a b
        XADD stream 1-1 f v
        XADD stream 2-1 f w
        XGROUP CREATE stream g 0
        XREADGROUP GROUP g c COUNT 1 STREAMS stream >
        SELECT 3
        SET text other
        SELECT 0\
        """;
    private static final String READS = """
        GET text
        PEXPIRETIME text
        GET number
        LRANGE list 0 -1
        HGETALL hash
        SMEMBERS set
        ZRANGE ranking 0 -1 WITHSCORES
        PFCOUNT visitors
        XRANGE stream - +
        XPENDING stream g
        SELECT 3
        GET text
        SELECT 0\
        """;

    /// An expression that Murmur cannot compile, because `goto` is a keyword in its Lua.
    private static final String ONLY_IN_REDIS = "({goto = 1}).goto";

    private OperatedNodes node;
    private RedisConnection murmur;
    private Path folder;
    private RealRedis server;
    private RedisConnection redis;
    private String url;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        node = Targets.start(data, "murmur.databases.14 { size-max = 1 GiB, when-full = evict }");
        murmur = connect(node.plainPort(1));
        // A session retries until all groups have leaders.
        try (TargetSession session = Targets.cluster(node.plainPort(1)).session()) {
            session.sendOrThrow(0, "FLUSHALL");
        }
    }

    private static RedisConnection connect(int port) throws IOException {
        return new RedisConnection("127.0.0.1", port, RedisLogin.NONE, Duration.ofSeconds(90));
    }

    @BeforeEach
    void startRedis(@TempDir Path files) throws Exception {
        folder = files;
        server = new RealRedis(files);
        redis = connect(server.port());
        url = "redis://127.0.0.1:" + server.port();
        send(redis, "CONFIG SET repl-diskless-sync-delay 0\n" + ALL_TYPES);
        send(murmur, "FLUSHALL\nFUNCTION FLUSH");
    }

    @AfterEach
    void stopRedis() {
        if (server != null) {
            redis.close();
            server.close();
        }
    }

    @AfterAll
    void stop() throws IOException {
        murmur.close();
        node.close();
    }

    private static void send(RedisConnection to, String lines) throws IOException {
        for (String line : lines.lines().toList()) {
            Reply reply = to.call(line.split(" ", -1));
            assertFalse(reply instanceof Reply.Failure, line + ": " + reply);
        }
    }

    private void assertSameReplies(String lines) throws IOException {
        for (String line : lines.lines().toList()) {
            assertEquals(redis.call(line.split(" ", -1)), murmur.call(line.split(" ", -1)), line);
        }
    }

    /// Loads a library with one function, which returns `result`.
    private static void load(RedisConnection to, String library, String function, Object result) throws IOException {
        String source = "#!lua name=%s\nredis.register_function('%s', function() return %s end)"
                .formatted(library, function, result);
        assertEquals(Reply.bulk(library), to.call("FUNCTION", "LOAD", "REPLACE", source));
    }

    private void assertSameLibraries(RedisConnection other) throws IOException {
        assertEquals(
                LibraryLoader.sourcesIn(other.call("FUNCTION", "LIST", "WITHCODE")),
                LibraryLoader.sourcesIn(murmur.call("FUNCTION", "LIST", "WITHCODE")));
    }

    private void assertNothingWasWritten() throws IOException {
        assertEquals(Reply.number(0), murmur.call("DBSIZE"));
    }

    private Path saved() throws IOException {
        send(redis, "SAVE");
        return folder.resolve("dump.rdb");
    }

    private String export(int exitCode, Path file, String... options) {
        StringWriter out = new StringWriter();
        int actual = new CommandLine(new ExportCommand(Map.of(), false))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(Stream.concat(Stream.of(file.toString(), "--address", node.httpAddress(1)), Stream.of(options))
                        .toArray(String[]::new));
        assertEquals(exitCode, actual, out::toString);
        return out.toString();
    }

    private static void awaitReply(RedisConnection from, String command, String part) throws Exception {
        await(
                command + " returns " + part,
                () -> Resp.text(from.call(command.split(" ", -1))).contains(part));
    }

    private ImportRun murmurImport() {
        return new ImportRun(node);
    }

    @Test
    void importsFileAndOverwritesOnlyOnRequest() throws IOException {
        Path file = saved();
        murmurImport().run(file, "--dry-run").assertEnds(0, "has 9 keys to import", "dry run");
        assertNothingWasWritten();
        murmurImport().run(file, "--json").assertEnds(0, "\"loaded\" : 9");
        assertSameReplies(READS);

        send(murmur, "SET number mine\nDEL list");
        murmurImport().run(file).assertEnds(1, "8 x a key that the cluster has already", "nothing was imported");
        assertEquals(Reply.number(0), murmur.call("EXISTS", "list"));
        murmurImport().run(file, "--keep-existing").assertEnds(0, "Loaded 1 key ", "8 keys left unchanged");
        assertEquals("mine", Resp.text(murmur.call("GET", "number")));
        murmurImport().run(file, "--replace").assertEnds(0, "Loaded 9 keys");
        assertSameReplies(READS);
    }

    @Test
    void exportsImportedKeys() throws IOException {
        // This consumer was seen, but never active. Only the format of Redis 7.2 has both times.
        send(redis, "XGROUP CREATECONSUMER stream g idle\nCOPY stream paxos:stream");
        murmurImport().run(saved(), "--use-namespaces").assertEnds(0, "Loaded 10 keys");
        Path other = Files.createDirectory(folder.resolve("exported"));
        export(0, other.resolve("dump.rdb"));

        try (RealRedis second = new RealRedis(other);
                RedisConnection copy = connect(second.port())) {
            for (String line : List.of(
                    "DEBUG DIGEST", "PEXPIRETIME text", "XINFO STREAM stream FULL", "XINFO STREAM paxos:stream FULL")) {
                Reply original = redis.call(line.split(" ", -1));
                assertFalse(original instanceof Reply.Failure, line);
                assertEquals(original, copy.call(line.split(" ", -1)), line);
            }
        }
    }

    @Test
    void importsAndExportsFunctions() throws IOException {
        load(redis, "a", "f", 1);
        load(redis, "b", "g", "'" + "\u00e9".repeat(200) + "'");
        murmurImport().run(saved(), "--dry-run").assertEnds(0, "and 2 libraries of functions");
        assertEquals(List.of(), Resp.elements(murmur.call("FUNCTION", "LIST")));
        murmurImport().run(saved()).assertEnds(0, "Loaded 2 libraries");
        assertSameReplies("FCALL f 0\nFCALL g 0");

        // The functions swap their libraries, which cannot be loaded one by one.
        send(redis, "FUNCTION FLUSH\nFLUSHALL");
        load(redis, "a", "g", 3);
        load(redis, "b", "f", 4);
        murmurImport().run(saved()).assertEnds(1, "2 x a library of functions that the cluster has with other code");
        murmurImport().run(saved(), "--keep-existing").assertEnds(0);
        assertEquals(Reply.number(1), murmur.call("FCALL", "f", "0"));
        murmurImport().run(saved(), "--replace").assertEnds(0, "Loaded 2 libraries");
        assertSameLibraries(redis);

        send(murmur, "FLUSHALL");
        Path other = Files.createDirectory(folder.resolve("exported"));
        assertTrue(export(0, other.resolve("dump.rdb")).contains("2 libraries of functions. It needs Redis 7.0"));
        try (RealRedis second = new RealRedis(other);
                RedisConnection copy = connect(second.port())) {
            assertSameLibraries(copy);
            assertEquals(Reply.number(4), copy.call("FCALL", "f", "0"));
        }
    }

    @Test
    void followsFunctionsAndKeepsThoseOfTheCluster() throws IOException {
        load(murmur, "own", "mine", 0);
        load(redis, "flushed", "f", 1);
        murmurImport()
                .at("has caught up", () -> {
                    load(redis, "restored", "g", 2);
                    byte[] payload = ((Reply.Bulk) redis.call("FUNCTION", "DUMP")).bytes();
                    send(redis, "FUNCTION FLUSH");
                    redis.sendPipeline(List.of(Resp.request("FUNCTION", "RESTORE", payload)), _ -> {});
                    send(redis, "FUNCTION DELETE flushed");
                    load(redis, "new", "f", "redis.call('incr', 'number')");
                    send(redis, "FCALL f 0");
                })
                .run(url, "--cut-over", "--stop-writes")
                .assertEnds(0, "Loaded 1 library", "2 libraries of functions with equal code");
        assertEquals(Reply.number(14), murmur.call("FCALL", "f", "0"));
        send(murmur, "FUNCTION DELETE own");
        assertSameLibraries(redis);
    }

    @Test
    @Full
    void followsALibraryThatStopsFittingOnlyOnRequest() throws IOException {
        for (boolean skips : List.of(false, true)) {
            send(murmur, "FLUSHALL");
            load(redis, "a", "f", 1);
            murmurImport()
                    .at("has caught up", () -> load(redis, "a", "f", ONLY_IN_REDIS))
                    .run(url, "--cut-over", skips ? "--skip-unfit" : "--all-names")
                    .assertEnds(skips ? 0 : 1, "a library of functions that Murmur cannot load: ERR Error compiling");
        }
        assertEquals(List.of(), Resp.elements(murmur.call("FUNCTION", "LIST")));
    }

    @Test
    @Full
    void noticesFunctionsThatChangeTooLate() throws IOException {
        load(redis, "a", "f", 1);
        murmurImport()
                .at("Point the clients", () -> load(redis, "a", "f", 2))
                .run(url, "--cut-over")
                .assertEnds(1, "has accepted 1 write after the cut-over");
        murmurImport()
                .at("Loaded 1 library", () -> load(redis, "a", "f", 3))
                .run(url, "--scan", "--replace")
                .assertEnds(1, "1 x a library of functions with other code");
    }

    @Test
    @Full
    void needsToListFunctionsOnlyIfTheyChange() throws IOException {
        send(redis, "ACL SETUSER reader on >p ~* +@all -function");
        load(redis, "a", "f", 1);
        String address = url.replace("//", "//reader:p@");
        murmurImport().run(address, "--scan").assertEnds(0, "has functions, they are left out: NOPERM");
        murmurImport().run(address, "--cut-over", "--replace").assertEnds(0, "1 library of functions with equal code");
        murmurImport()
                .at("has caught up", () -> load(redis, "a", "f", 2))
                .run(address, "--cut-over", "--replace")
                .assertEnds(1, "allow its user +function|list");
    }

    /// The proxy makes the node reply as one of an earlier release does, or as one whose cluster has such a member.
    @ParameterizedTest
    @CsvSource({"KV.BACKUP NOSUCH", "NOSUCH", "SWAPDB 0 1"})
    @Full
    void worksWithAClusterThatHasNoFunctionsYet(String substitute) throws Exception {
        try (RewritingProxy proxy =
                new RewritingProxy(node.plainPort(1), line -> line.contains("FUNCTION") ? substitute : line)) {
            TargetCluster cluster = Targets.cluster(URI.create(proxy.url()).getPort());
            try (ClusterReader reader = new ClusterReader(
                            cluster,
                            new ReadThrottle(0, new ProgressLine(new PrintWriter(new StringWriter()), false)));
                    TargetSession session = cluster.session()) {
                assertEquals(List.of(), reader.libraries());
                LibraryLoader.Plan plan = new LibraryLoader(session).plan(List.of(Value.of("#!lua name=a")), _ -> true);
                assertTrue(plan.unfit().getFirst().reason().contains("not all nodes support"));
            }
        }
    }

    @Test
    void reportsIncompatibleDataBeforeWriting() throws IOException {
        load(redis, "mine", "f", ONLY_IN_REDIS);
        send(redis, "SET active:text 1\nXADD active:stream * f a\nSET paxos:large " + "x".repeat(3_000_000));
        send(redis, "SET " + "k".repeat(5_000) + " v\nRPUSH wide " + "v".repeat(1_100_000));
        Path file = saved();
        murmurImport().run(file).assertEnds(1, "2 x a prefix that selects the active namespace", "active:stream");
        murmurImport()
                .run(file, "--use-namespaces")
                .assertEnds(
                        1,
                        "functions",
                        "mine",
                        "a stream, which the active",
                        "key-bytes-max",
                        "1 x a string or",
                        "1 x a value above 2 MiB");
        murmurImport().run(url, "--scan").assertEnds(1, "functions", "mine");
        murmurImport().run(file, "--json").assertEnds(1, " " + "k".repeat(80) + "...", '"' + "k".repeat(5_000) + '"');
        assertNothingWasWritten();

        murmurImport()
                .run(file, "--use-namespaces", "--skip-unsupported")
                .assertEnds(0, "has 10 keys", "SETBIT\n      active:text", "Loaded 10 keys");
        assertSameReplies(READS + "\nGET active:text");
    }

    @Test
    void saysThatSkippedKeysKeepTheirOldValues() throws IOException {
        send(redis, "XADD active:unfit * f a");
        send(murmur, "SET active:unfit old");
        murmurImport()
                .run(saved(), "--use-namespaces", "--replace", "--skip-unfit")
                .assertEnds(0, "Loaded 9 keys", "Existing values of the skipped keys stay unchanged");
        assertEquals(Reply.bulk("old"), murmur.call("GET", "active:unfit"));
    }

    @Test
    void rejectsInputThatIsNotARegularFile() {
        murmurImport().run("-").assertEnds(2, "Save the data to a file first");
        murmurImport().run("/dev/null").assertEnds(2, "Save the data to a file first");
        murmurImport().run(folder).assertEnds(2, "is not a regular file");
    }

    @Test
    void writesNothingFromABadFile() throws IOException {
        byte[] good = Files.readAllBytes(saved());
        Path file = folder.resolve("bad.rdb");
        Files.write(file, Arrays.copyOf(good, good.length - 20));
        murmurImport().run(file).assertEnds(1, "bad.rdb cannot be imported: it ends too early");
        good[good.length - 1] ^= 1;
        Files.write(file, good);
        murmurImport().run(file, "--skip-unfit").assertEnds(1, "checksum does not match");
        murmurImport().run(folder.resolve("none")).assertEnds(2, "does not exist");
        murmurImport().run(file, "--stop-writes").assertEnds(2, "need a redis:// URL");
        assertNothingWasWritten();
    }

    @Test
    @Full
    void copiesAnEvictedKeyInsteadOfReplayingOnItAndCountsMissingOnes() throws IOException {
        Path signal = folder.resolve("now");
        send(redis, "SELECT 14\nRPUSH changed a b\nSET idle 1");
        murmurImport()
                .at("has caught up", () -> {
                    // The import cannot tell this from an eviction.
                    send(murmur, "SELECT 14\nDEL changed idle\nSELECT 0");
                    send(redis, "RPUSH changed c");
                    Files.createFile(signal);
                })
                .run(url, "--stop-writes", "--cut-over-file", signal)
                .assertEnds(0, "10 keys with equal values", "1 key missing in the cluster, where a size limit may");
        assertSameReplies("SELECT 14\nLRANGE changed 0 -1\nSELECT 0");
    }

    @Test
    void followsChangesAcrossALostConnectionUntilTheCutOver() throws IOException {
        Path signal = folder.resolve("now");
        murmurImport()
                .at("to import", () -> send(redis, "INCR number\nRPUSH list early\nSELECT 5\nSET flushed 1\nFLUSHDB"))
                .at("has caught up", () -> {
                    send(redis, """
                        SELECT 0
                        MULTI
                        INCR number
                        SELECT 3
                        APPEND text !
                        SELECT 0
                        LMOVE list active:nowhere LEFT LEFT
                        DEL active:nowhere
                        EXEC
                        CLIENT KILL TYPE replica
                        EVAL redis.call('INCR',KEYS[1]) 1 number
                        HINCRBYFLOAT hash f 0.5
                        SPOP set
                        PFADD visitors c
                        XREADGROUP GROUP g d STREAMS stream >
                        XACK stream g 1-1
                        INCR active:count
                        INCR active:count
                        RPUSH paxos:list a b
                        RENAME ranking spread:ranking
                        SET moved 1
                        MOVE moved 7\
                        """);
                    Files.createFile(signal);
                })
                .at("Point the clients", () -> send(murmur, "SET new 1\nSET active:count 50"))
                .run(url, "--use-namespaces", "--stop-writes", "--cut-over-file", signal)
                .assertEnds(0, "11 keys with equal values", "2 keys expired, or written in the cluster");
        assertSameReplies(READS + "\nLRANGE paxos:list 0 -1\nZCARD spread:ranking\nSELECT 7\nGET moved");
        assertSameReplies("SELECT 5\nDBSIZE\nSELECT 0");
        assertEquals("NOREPLICAS", ((Reply.Failure) redis.call("SET", "late", "1")).code());
        murmurImport()
                .run(url, "--use-namespaces", "--replace", "--cut-over")
                .assertEnds(1, "an earlier import has stopped");
        assertEquals("50", Resp.text(murmur.call("GET", "active:count")));
    }

    @Test
    void followsTheConditionalCommandsOfRedis8() throws IOException {
        try (RealRedis source = new RealRedis(Files.createDirectory(folder.resolve("8")), RealRedis.Release.REDIS_8);
                RedisConnection client = connect(source.port())) {
            send(client, "CONFIG SET repl-diskless-sync-delay 0\nSET a 1\nSET gone 1");
            for (String stream : List.of("replayed", "copied")) {
                for (int id = 1; id <= 9; id++) {
                    send(client, "XADD " + stream + " " + id + " f v");
                }
                send(client, "XGROUP CREATE " + stream + " g 0\nXREADGROUP GROUP g c STREAMS " + stream + " >");
            }
            murmurImport()
                    .at("Loaded", () -> send(client, """
                        SET a 2 IFEQ 1
                        SET b 1 IFNE 1 EX 9999
                        DELEX gone IFEQ 1
                        MSETEX 2 c 1 d 2 NX EX 9999
                        MULTI
                        MSETEX 1 renewed 1 PX 50
                        PERSIST renewed
                        EXEC
                        XACKDEL replayed g IDS 1 2
                        XDELEX replayed DELREF IDS 1 3
                        XACK replayed g 4 5
                        XADD replayed MAXLEN ~ 7 ACKED 10 f v
                        XTRIM copied MINID ~ 5 DELREF\
                        """))
                    .run("redis://127.0.0.1:" + source.port(), "--cut-over")
                    .assertEnds(0, "7 keys with equal values");
        }
    }

    /// The key's original expiry time has already passed when the importer applies it.
    @Full
    @Test
    void followsAndExportsExpiringFieldsOfALeaderlessHash() throws IOException {
        send(redis, "HSET active:hash a 1 b 2 c 3\nHPEXPIREAT active:hash 4000000000001 FIELDS 2 a b");
        murmurImport()
                .at("Loaded", () -> send(redis, """
                    HPERSIST active:hash FIELDS 1 a
                    HPEXPIREAT active:hash 4000000000002 FIELDS 1 c
                    HINCRBYFLOAT active:hash a 0.5\
                    """))
                .run(url, "--use-namespaces", "--cut-over")
                .assertEnds(0, "10 keys with equal values");
        String reads = "HMGET active:hash a b c\nHPEXPIRETIME active:hash FIELDS 3 a b c";
        assertSameReplies(reads);

        send(murmur, "HINCRBYFLOAT active:hash b 0.25");
        Path other = Files.createDirectory(folder.resolve("exported"));
        export(0, other.resolve("dump.rdb"));
        try (RealRedis second = new RealRedis(other);
                RedisConnection copy = connect(second.port())) {
            for (String line : reads.lines().toList()) {
                assertEquals(murmur.call(line.split(" ", -1)), copy.call(line.split(" ", -1)), line);
            }
        }
    }

    @Test
    @Full
    void keepsAKeyWhoseRenewalArrivesLate() throws IOException {
        send(redis, "CONFIG SET repl-diskless-sync no");
        murmurImport()
                .at("Loaded", () -> {
                    send(redis, "MULTI\nPEXPIRE list 50\nRPUSH list d\nPERSIST list\nEXEC");
                    send(redis, "MULTI\nPEXPIRE number 50\nRENAME number n\nINCR n\nEXPIRE n 9999\nEXEC");
                    Pause.millis(100);
                })
                .run(url, "--cut-over")
                .assertEnds(0, "9 keys with equal values");
        assertSameReplies(READS + "\nGET n\nPEXPIRETIME n");
    }

    @Test
    @Full
    void doesNotApplyChangesToPreexistingKeys() throws IOException {
        send(murmur, "RPUSH queue old\nSET unrelated 1");
        murmurImport().run(url, "--cut-over").assertEnds(1, "the cluster has keys");
        murmurImport()
                .at("Loaded", () -> send(redis, "RPUSH queue new"))
                .run(url, "--cut-over", "--replace")
                .assertEnds(0, "10 keys with equal values", "1 key only in the cluster", "Redis still accepts writes");
        assertSameReplies("LRANGE queue 0 -1");
        murmurImport()
                .at("Loaded", () -> send(redis, "FLUSHALL"))
                .run(url, "--cut-over", "--replace")
                .assertEnds(1, "has executed FLUSHALL");
        assertEquals("1", Resp.text(murmur.call("GET", "unrelated")));
    }

    @Test
    @Full
    void failsIfKeysDifferOrRedisIsWrittenAfterTheCutOver() throws IOException {
        murmurImport()
                .at("Loaded", () -> send(murmur, "SET number 0\nDEL set\nPERSIST text\nSET surplus 1"))
                .run(url, "--cut-over")
                .assertEnds(1, "another value", "missing in the cluster", "another expiry time", "missing in Redis");
        murmurImport()
                .at("Point the clients", () -> send(redis, "INCR number"))
                .run(url, "--cut-over", "--replace")
                .assertEnds(1, "has accepted 1 write after the cut-over");
    }

    @Test
    void fallsBackToScanIfPsyncIsRefused() throws IOException {
        send(redis, "ACL SETUSER reader on >p@ss ~* +@all -@admin -psync");
        String address = "@127.0.0.1:" + server.port();
        murmurImport().run("redis://reader:wrong" + address).assertEnds(1, "refuses the login", "WRONGPASS");
        murmurImport().run("redis://reader:p%40ss" + address, "--cut-over").assertEnds(1, "no cut-over without PSYNC");
        assertNothingWasWritten();
        murmurImport()
                .run("redis://reader:p%40ss" + address)
                .assertEnds(0, "refuses PSYNC: NOPERM", "9 keys with equal values");
        assertSameReplies(READS);
    }

    @ParameterizedTest
    @CsvSource({
        "has caught up, FAILOVER, has become a replica",
        "Point the clients, FAILOVER, has become a replica",
        "has caught up, REPLICAOF NO ONE, has become a primary"
    })
    void failsIfRedisFailsOver(String moment, String command, String evidence) throws Exception {
        try (RealRedis second = new RealRedis(Files.createDirectory(folder.resolve("replica")));
                RedisConnection replica = connect(second.port())) {
            send(replica, "REPLICAOF 127.0.0.1 " + server.port());
            awaitReply(redis, "INFO replication", "state=online");
            awaitReply(replica, "INFO replication", "master_link_status:up");
            boolean isOrderly = command.equals("FAILOVER");
            murmurImport()
                    .at(moment, () -> {
                        send(isOrderly ? redis : replica, command);
                        awaitReply(
                                redis, "INFO replication", isOrderly ? "master_link_status:up" : "connected_slaves:1");
                    })
                    .run(url, "--cut-over", "--stop-writes")
                    .assertEnds(1, "Redis has failed over", evidence);
        }
    }

    @Test
    @Full
    void failsIfAReplicaDisconnectsAndIsPromotedLater() throws Exception {
        try (RealRedis second = new RealRedis(Files.createDirectory(folder.resolve("replica")));
                RedisConnection replica = connect(second.port())) {
            send(replica, "REPLICAOF 127.0.0.1 " + server.port());
            awaitReply(redis, "INFO replication", "state=online");
            awaitReply(replica, "INFO replication", "master_link_status:up");
            murmurImport()
                    .at("Loaded", () -> {
                        // Logging in as a nonexistent user prevents the replica from reconnecting.
                        send(replica, "CONFIG SET masteruser missing masterauth wrong");
                        send(replica, "CLIENT KILL TYPE master");
                        awaitReply(redis, "INFO replication", "connected_slaves:1");
                    })
                    .at("Point the clients", () -> send(replica, "REPLICAOF NO ONE"))
                    .run(url, "--cut-over", "--stop-writes")
                    .assertEnds(1, "Redis has failed over", "has become a primary");
        }
    }

    @Test
    @Full
    void failsIfRedisAcceptsWritesAgainBeforeTheEnd() {
        murmurImport()
                .at("Point the clients", () -> send(redis, "CONFIG SET min-replicas-to-write 0"))
                .run(url, "--cut-over", "--stop-writes")
                .assertEnds(1, "no longer stops the writes");
    }

    @Test
    void findsDatabasesMissingFromInfo() throws IOException {
        UnaryOperator<String> secretive =
                command -> command.replaceFirst("^INFO.*", "INFO none").replace("PSYNC", "NONE");
        try (RewritingProxy proxy = new RewritingProxy(server.port(), secretive)) {
            murmurImport().run(proxy.url() + "/0").assertEnds(0, "refuses PSYNC", "9 keys with equal values");
        }
        assertSameReplies(READS);
        try (RewritingProxy proxy = new RewritingProxy(
                server.port(), command -> secretive.apply(command).replaceFirst("^SELECT.*", "SELECT 0"))) {
            murmurImport().run(proxy.url(), "--dry-run", "--replace").assertEnds(0, "has 8 keys to import");
        }
    }

    @Test
    @Full
    void failsIfAScanMissesAKeyThatDoesNotFit() {
        murmurImport()
                .at("Loaded", () -> send(redis, "SET active:late 1"))
                .run(url, "--scan")
                .assertEnds(1, "1 x missing in the cluster\n      active:late");
    }

    @Test
    @Full
    void followsARedisThatIsFullOrBusy() throws IOException {
        send(redis, "CONFIG SET busy-reply-threshold 1");
        try (RedisConnection looping = connect(server.port())) {
            murmurImport()
                    .at("has caught up", () -> {
                        send(redis, "COPY list copied\nCONFIG SET maxmemory 1");
                        looping.send(List.of("EVAL", "while true do end", "0"));
                        awaitReply(redis, "PING", "BUSY");
                    })
                    .at("Waiting for Redis", () -> send(redis, "SCRIPT KILL"))
                    .at("Point the clients", () -> send(redis, "PFCOUNT visitors"))
                    .run(url, "--cut-over")
                    .assertEnds(0, "10 keys with equal values");
        }
        assertSameReplies(READS + "\nLRANGE copied 0 -1");
    }

    /// Redis increments the key before and after its value is read, between the two offsets of the copy.
    @Test
    void appliesChangesDuringACopyExactlyOnce() throws IOException {
        String disturbed = "EVAL \"redis.call('INCR', 'n') local dump = redis.call('DUMP', 'n')"
                + " redis.call('INCR', 'n') return dump\" 0";
        AtomicBoolean isFirst = new AtomicBoolean(true);
        try (RewritingProxy proxy = new RewritingProxy(
                server.port(), command -> command.equals("DUMP n") && isFirst.getAndSet(false) ? disturbed : command)) {
            murmurImport()
                    .at("Loaded", () -> send(redis, "COPY number n"))
                    .run(proxy.url(), "--cut-over")
                    .assertEnds(0);
        }
        assertEquals("14", Resp.text(murmur.call("GET", "n")));
    }

    @ParameterizedTest
    @CsvSource({"+memory, 4", "-memory, 8"})
    @Full
    void readsLargeValuesInSmallBatches(String rule, int keysMax) throws Exception {
        send(redis, "CONFIG SET rdbcompression no\nDEBUG POPULATE 30 large 1048576\nACL SETUSER default " + rule);
        List<Key> keys =
                IntStream.range(0, 30).mapToObj(i -> Key.of("large:" + i)).toList();
        List<Key> read = new ArrayList<>();
        try (SourceServers source = SourceServers.find(SourceUrl.parse(url, null, null), _ -> {})) {
            new SourceKeys(source.all().getFirst(), () -> 0).read(keys, true, copies -> {
                assertTrue(copies.size() <= keysMax, copies.size() + " keys");
                copies.forEach(
                        copy -> read.add(Objects.requireNonNull(copy.value()).key()));
            });
        }
        assertEquals(keys, read);
    }

    /// Redis would wait for an hour, which is longer than the connection's timeout.
    @Test
    @Full
    void neitherCountsForWaitNorDelaysAShutdown() {
        murmurImport()
                .at("to import", () -> {
                    send(redis, "CONFIG SET shutdown-timeout 3600\nINCR number");
                    assertEquals(Reply.number(0), redis.call("WAIT", "1", "600"));
                    assertThrows(EOFException.class, () -> redis.call("SHUTDOWN"));
                })
                .run(url, "--dry-run")
                .assertEnds(0);
    }

    @Test
    void exportRequiresFormatOptionForStreamWithTwoEncodings() throws IOException {
        String add = "XADD edge 1-1 f " + "x".repeat(16_378);
        send(redis, add);
        send(murmur, add);
        Path file = folder.resolve("edge.rdb");
        assertTrue(export(1, file).contains("the stream edge"));
        export(2, file, "--stream-format", "8.8");
        assertFalse(Files.exists(file));
        assertTrue(export(0, file, "--stream-format", "old").contains("has 1 key. "));
        long padded = Files.size(file);
        export(0, file, "--stream-format", "new", "--replace");
        assertEquals(padded - 1, Files.size(file));
        send(murmur, "DEL edge");
        murmurImport().run(file).assertEnds(0);
        assertSameReplies("XRANGE edge - +");
    }

    @Test
    void deletesTheFileOfAKilledExportButNotOfARunningOne() throws IOException {
        Path directory = Files.createDirectory(folder.resolve("exports"));
        Files.writeString(directory.resolve("murmur-export-1.tmp"), "killed");
        Path running = Files.writeString(directory.resolve("murmur-export-2.tmp"), "running");
        try (FileChannel channel = FileChannel.open(running, StandardOpenOption.WRITE)) {
            channel.lock();
            export(0, directory.resolve("dump.rdb"));
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(
                    List.of(directory.resolve("dump.rdb"), running),
                    files.sorted().toList());
        }
    }

    /// The file has a record of a module, a template with the field `f`, and a compact hash.
    @Test
    void importsAFileWithModuleRecordsAndCompactHashes() throws IOException {
        Path file = Files.writeString(folder.resolve("stack.rdb"), "REDIS0015");
        String body = "f7" + "810400000000000000" + "020200" + "f200010166" + "20016b000176" + "ff0000000000000000";
        Files.write(file, HexFormat.of().parseHex(body), StandardOpenOption.APPEND);
        murmurImport().run(file).assertEnds(0, "are left out\n      BAAAAAAAA", "Loaded 1 key ");
        assertEquals("v", Resp.text(murmur.call("HGET", "k", "f")));
    }

    @Test
    void reportsEarlyErrorInJson() {
        murmurImport().run(url.replace("//", "//nobody:wrong@"), "--json").assertEnds(1, "\"error\" : \"Redis at");
    }

    @Test
    void rejectsUnusableUrls() {
        for (String bad : List.of(url + "/3", "http://127.0.0.1", "redis://127.0.0.1:99999")) {
            murmurImport().run(bad).assertEnds(2, "the URL of Redis cannot be used");
        }
        murmurImport().run("redis://" + node.httpAddress(1)).assertEnds(1, "does not answer");
        murmurImport().run("redis://127.0.0.1:" + node.plainPort(1)).assertEnds(2, "is a node of Murmur");
        murmurImport().run("user:secret@host").assertEnds(2, " user:...@host does not exist");
    }

    @Test
    void refusesSourcesThatLackRecentWrites() throws Exception {
        send(redis, "CONFIG SET appendonly yes");
        Path base = folder.resolve("appendonlydir/appendonly.aof.1.base.rdb");
        await("Redis writes its base file", () -> Files.exists(base));
        murmurImport().run(base).assertEnds(1, "the later changes of this append-only file");
        // A server cannot synchronise with itself, so the link stays down.
        send(redis, "REPLICAOF 127.0.0.1 " + server.port());
        murmurImport().run(url, "--scan").assertEnds(1, "a replica without a link to its primary");
        assertNothingWasWritten();
    }
}
