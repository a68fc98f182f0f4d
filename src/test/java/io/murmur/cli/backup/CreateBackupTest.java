package io.murmur.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.export.ExportCommand;
import io.murmur.node.OperatedNodes;
import io.murmur.tool.ExitCode;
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

/// Tests the messages of `backup create` and `export` with a real node.
@Timeout(300)
final class CreateBackupTest {

    /// The expiry time that a key has while a restore or an import loads it in several commands.
    private static final long LOADING_MARK = 214_444_444_444_444L;

    @TempDir
    private Path directory;

    @Test
    void reportsKeysThatAnInterruptedRestoreLeftIncomplete() throws Exception {
        try (OperatedNodes node = Targets.start(directory.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            client.sendOrThrow(0, "SET", "complete", "value", "EX", 3_600);
            assertFalse(backUp(node, ExitCode.OK).contains("Warning"));

            for (String key : List.of("partial", "paxos:partial", "active:partial")) {
                client.sendOrThrow(0, "SET", key, "first piece", "PXAT", LOADING_MARK);
            }
            for (String output : List.of(backUp(node, ExitCode.OK), export(node))) {
                assertTrue(output.contains("has loaded only a part of 3 keys, for example "), output);
                assertTrue(output.contains("partial. Run that restore or import again"), output);
            }
        }
    }

    @Test
    void requireExistingExplainsHowToMakeTheFirstBackup() throws Exception {
        try (OperatedNodes node = Targets.start(directory.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            client.sendOrThrow(0, "SET", "key", "value");
            String error = backUp(node, ExitCode.FAILURE, "--require-existing");
            assertTrue(error.contains("that its volume is mounted"), error);
            assertTrue(error.contains("run the command once without --require-existing"), error);

            backUp(node, ExitCode.OK);
            String output = backUp(node, ExitCode.OK, "--require-existing");
            assertTrue(output.contains("is complete: 1 key, "), output);
        }
    }

    private String backUp(OperatedNodes node, int exitCode, String... options) {
        Stream<String> arguments =
                Stream.of("create", directory.resolve("backups").toString(), "--address", node.httpAddress(1));
        return run(
                BackupCommand.create(Map.of(), false),
                exitCode,
                Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
    }

    private String export(OperatedNodes node) {
        CommandLine command = new CommandLine(new ExportCommand(Map.of(), false));
        return run(command, ExitCode.OK, directory.resolve("dump.rdb").toString(), "--address", node.httpAddress(1));
    }

    private static String run(CommandLine command, int exitCode, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        command.setExecutionExceptionHandler(new ErrorMessages()).setOut(writer).setErr(writer);
        assertEquals(exitCode, command.execute(arguments), output::toString);
        return output.toString();
    }
}
