package io.murmur.cli.backup;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.export.ExportCommand;
import io.murmur.cli.migrate.ImportCommand;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.cli.status.StatusCommand;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.testing.AuditLines;
import io.murmur.testing.Full;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests backups that leave out namespaces, and restores into limits that `murmur plan` has set on a real node. Also
/// tests the lines that these commands and flushes leave in the audit log.
@Timeout(120)
@Full
final class LimitedBackupTest {

    @TempDir
    private Path directory;

    private final AuditLines audit = new AuditLines();
    private String address = "";

    @AfterEach
    void stopListening() {
        audit.close();
    }

    private List<String> auditLines() {
        return audit.all().stream()
                .map(line -> line.replaceFirst(":\\d+: ", ":PORT: "))
                .toList();
    }

    @Test
    void skipsNamespacesAndStopsAtALimit() throws Exception {
        try (OperatedNodes node = Targets.start(directory.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            address = node.httpAddress(1);
            for (String key : List.of("kept", "spread:key", "paxos:key", "active:key")) {
                client.sendOrThrow(0, "SET", key, "value");
            }
            changesLimits();
            allowsConditions();
            skipsNamespaces(client);
            failsAtALimitThatRefuses(client);
            checksAnImportBeforeItWrites(client);
            countsPossibleLocksAsUnevictable();
            auditsCommands();
            auditsFlushes(node.plainPort(1));
        }
    }

    private void changesLimits() {
        assertContains(plan("database", "1", "size-max=1PiB"), "! the size limits add up to");
        plan("abort");
        assertContains(
                plan("namespace", "active", "size-max=1MiB", "when-full=evict"),
                "Note: all keys of the namespace active become evictable");
        plan("commit");
    }

    private void allowsConditions() {
        assertContains(plan("namespace", "active", "conditions=best-effort"), "lock libraries run but are unsafe");
        plan("commit");
        assertContains(
                run(new CommandLine(new StatusCommand(Map.of())), ExitCode.OK, Stream.of("--address", address)),
                " conditions=best-effort");
    }

    private void skipsNamespaces(TargetSession client) throws Exception {
        assertContains(backUp(ExitCode.USAGE, "--skip-namespace=cahce"), "no namespace cahce, only default, ");
        assertContains(backUp(ExitCode.OK), "is complete: 4 keys");
        String[] skips = {"--skip-namespace=active", "--skip-namespace=spread", "--skip-namespace=paxos"};
        assertContains(backUp(ExitCode.OK, skips), "is complete: 1 key,", "The namespace paxos was left out.");
        assertContains(
                run(BackupCommand.create(Map.of(), false), ExitCode.OK, Stream.of("list", target())),
                " default,active,paxos,spread\n",
                " default (without active,paxos,spread)\n");
        assertContains(
                runAtNode(new ExportCommand(Map.of(), false), ExitCode.OK, directory + "/dump.rdb", skips[0]),
                " has 3 keys.");
        assertContains(restore(ExitCode.FAILURE, "--namespace=active"), "made without the namespace active. Another");
        assertContains(restore(ExitCode.OK, "--replace"), "made without the namespace spread.", "Restored 1 key.");
        assertEquals(Reply.bulk("value"), client.send(0, "GET", "active:key"));

        // This backup is incremental, and the previous one has none of these keys.
        assertContains(backUp(ExitCode.OK), "is complete: 4 keys");
        assertContains(restore(ExitCode.OK, "--replace"), "Restored 4 keys.", "A size limit may evict 1 key of this");
        assertContains(
                restore(ExitCode.FAILURE, "--namespace=active", "--as=other"),
                " conditions=best-effort size-max=1048576 when-full=evict\n");
    }

    private void failsAtALimitThatRefuses(TargetSession client) throws Exception {
        client.sendOrThrow(0, "SET", "large", "x".repeat(200_000));
        client.sendOrThrow(0, "DEL", "kept");
        plan("database", "0", "size-max=64KiB");
        plan("commit");
        var probe = List.of(new TargetCommand(0, Resp.request("APPEND", "large", "x")));
        await(
                "the limit is in force",
                () -> Resp.text(client.sendWithoutRetry(probe).getFirst()).startsWith("OOM"));
        assertContains(restore(ExitCode.OK, "--dry-run"), "Warning: the database 0 has ", "size-max = 64.0 KiB");
        assertContains(
                restore(ExitCode.FAILURE, "--replace"),
                "More keys may have been written or replaced",
                "a size limit has no room for more keys");
        plan("database", "0", "size-max=unlimited");
        plan("commit");
        String complete = restore(ExitCode.OK, "--replace");
        assertContains(complete, "Restored 4 keys.");
        assertFalse(complete.contains("More keys may have been"), complete);
    }

    private void checksAnImportBeforeItWrites(TargetSession client) throws Exception {
        plan("namespace", "spread", "size-max=64KiB");
        plan("commit");
        await(
                "the limit is known",
                () -> Resp.text(client.send(0, "INFO", "sizes")).contains("size_max=65536"));
        String refusal = "the keys exceed the size limit of the namespace spread; nothing was written";
        assertContains(importString(ExitCode.FAILURE, "spread:big", 100_000, "--dry-run"), refusal);
        assertContains(importString(ExitCode.FAILURE, "spread:big", 100_000, "--all-names"), refusal);
        assertEquals(Reply.number(0), client.send(0, "EXISTS", "spread:big"));
        assertContains(importString(ExitCode.OK, "active:big", 1 << 20, "--dry-run"), "with when-full = evict.");
        assertFalse(
                importString(ExitCode.OK, "spread:small", 1_000, "--all-names").contains("size-max"));
        assertFalse(importString(ExitCode.OK, "video", 16 << 20, "--dry-run").contains("GETRANGE"));
        assertContains(importString(ExitCode.OK, "video", (16 << 20) + 1, "--dry-run"), "GETRANGE\n      video\n");
    }

    private void countsPossibleLocksAsUnevictable() throws IOException {
        plan("namespace", "spread", "when-full=evict");
        plan("commit");
        assertContains(importString(ExitCode.OK, "spread:big", 100_000, "--dry-run"), "with when-full = evict.");
        byte[] likeLock = ("1700000000000000:" + "x".repeat(100_000)).getBytes(StandardCharsets.US_ASCII);
        assertContains(importString(ExitCode.FAILURE, "spread:big", likeLock, "--dry-run"), "nothing was written");
    }

    private String importString(int exitCode, String key, int length, String option) throws IOException {
        return importString(exitCode, key, new byte[length], option);
    }

    /// Imports an RDB file that has one string, which expires in the distant future, and no checksum.
    private String importString(int exitCode, String key, byte[] value, String option) throws IOException {
        ByteBuffer rdb = ByteBuffer.allocate(key.length() + value.length + 34)
                .put("REDIS0009".getBytes(StandardCharsets.US_ASCII))
                .put((byte) 0xFC)
                .putLong(Long.reverseBytes(1L << 42))
                .put(new byte[] {0, (byte) key.length()})
                .put(key.getBytes(StandardCharsets.US_ASCII))
                .put((byte) 0x80)
                .putInt(value.length)
                .put(value)
                .put((byte) 0xFF);
        String file = Files.write(directory.resolve("one.rdb"), rdb.array()).toString();
        var command = new ImportCommand(Map.of(), false, InputStream.nullInputStream());
        return runAtNode(command, exitCode, file, "--use-namespaces", "--replace", option);
    }

    private void auditsCommands() {
        for (String action : List.of(
                "plan database 1 size-max=1PiB'",
                "plan abort'",
                "plan commit",
                "backup begins: without active, spread, paxos'",
                "backup is complete'",
                "export begins: without active'",
                "restore begins: backup ",
                "import begins: 1 key with --replace'")) {
            assertContains(String.join("\n", auditLines()), "'default' at 127.0.0.1:PORT: '" + action);
        }
    }

    private void auditsFlushes(int port) throws IOException {
        String script = "return redis.call('flush' .. 'db')";
        var login = new RedisLogin(null, "limited", "secret");
        try (RedisConnection user = new RedisConnection("127.0.0.1", port, login, Duration.ofSeconds(60))) {
            for (String line : List.of(
                    "FLUSHALL WRONG",
                    "FLUSHALL",
                    "SELECT 2",
                    "FLUSHDB",
                    "MULTI",
                    "FLUSHALL",
                    "EXEC",
                    "SCRIPT FLUSH",
                    "FUNCTION FLUSH",
                    "KV.BACKUP BEGIN FLUSHALL forged")) {
                var _ = user.call(line.split(" ", -1));
            }
            assertEquals(Replies.OK, user.call("EVAL", script, "0"));
            assertEquals(Reply.number(1), user.call("EVAL", "return 1 or redis.call('flushall')", "0"));
        }
        String prefix = "'limited' at 127.0.0.1:PORT: ";
        assertEquals(
                List.of(
                        "'FLUSHALL'",
                        "'FLUSHDB of database 2'",
                        "'FLUSHALL in a transaction'",
                        "'SCRIPT FLUSH'",
                        "'FUNCTION FLUSH'",
                        "'a script with FLUSHDB or FLUSHALL'",
                        "'a script with FLUSHDB or FLUSHALL'"),
                auditLines().stream()
                        .filter(line -> line.startsWith(prefix) && line.contains("FLUSH"))
                        .map(line -> line.substring(prefix.length()))
                        .toList());
    }

    private static void assertContains(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), part + " is not in:\n" + output);
        }
    }

    private String target() {
        return directory.resolve("backups").toString();
    }

    private String plan(String action, String... arguments) {
        return runAtNode(new PlanCommand(Map.of(), false), ExitCode.OK, action, arguments);
    }

    private String restore(int exitCode, String... options) {
        return runAtNode(new RestoreCommand(Map.of(), false), exitCode, "--from=" + target(), options);
    }

    private String backUp(int exitCode, String... options) {
        return run(
                BackupCommand.create(Map.of(), false),
                exitCode,
                Stream.concat(Stream.of("create", target(), "--address", address), Stream.of(options)));
    }

    private String runAtNode(Object command, int exitCode, String first, String... rest) {
        return run(
                new CommandLine(command),
                exitCode,
                Stream.concat(Stream.of("--address", address, first), Stream.of(rest)));
    }

    private static String run(CommandLine command, int exitCode, Stream<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        command.setExecutionExceptionHandler(new ErrorMessages()).setOut(writer).setErr(writer);
        assertEquals(exitCode, command.execute(arguments.toArray(String[]::new)), output::toString);
        return output.toString();
    }
}
