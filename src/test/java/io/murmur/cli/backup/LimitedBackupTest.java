package io.murmur.cli.backup;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.export.ExportCommand;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Resp;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests backups that leave out namespaces, and restores into limits that `murmur plan` has set on a real node.
@Timeout(120)
final class LimitedBackupTest {

    @TempDir
    private Path directory;

    private String address = "";

    @Test
    void skipsNamespacesAndStopsAtALimit() throws Exception {
        try (OperatedNodes node = Targets.start(directory.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            address = node.httpAddress(1);
            for (String key : List.of("kept", "spread:key", "paxos:key", "active:key")) {
                client.sendOrThrow(0, "SET", key, "value");
            }
            changesLimits();
            skipsNamespaces(client);
            failsAtALimitThatRefuses(client);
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
                restore(ExitCode.FAILURE, "--namespace=active", "--as=other"), " size-max=1048576 when-full=evict\n");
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
        assertContains(restore(ExitCode.FAILURE, "--replace"), "a size limit has no room for more keys");
        plan("database", "0", "size-max=unlimited");
        plan("commit");
        assertContains(restore(ExitCode.OK, "--replace"), "Restored 4 keys.");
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
