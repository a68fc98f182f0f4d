package io.murmur.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.Backups;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests `backup list`, `backup verify` and `backup prune`, and the equivalent options.
final class ArchiveCommandsTest {

    @TempDir
    Path directory;

    private String backup(int exitCode, String action, String... more) {
        return run(
                exitCode,
                Stream.concat(Stream.of(action, directory.toString()), Stream.of(more))
                        .toArray(String[]::new));
    }

    private static String run(int exitCode, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        CommandLine command = BackupCommand.create(Map.of(), false)
                .setExecutionExceptionHandler(new ErrorMessages())
                .setOut(writer)
                .setErr(writer);
        assertEquals(exitCode, command.execute(arguments), output::toString);
        return output.toString();
    }

    @Test
    void listsVerifiesAndPrunes() throws IOException {
        Archive archive = Archive.open(new DirectoryStore(directory), null, true);
        assertTrue(backup(ExitCode.REFUSED, "--verify").contains("has no complete backup"));
        Manifest first = Backups.write(archive, Backups.keys(7, 10), 1);
        Manifest second = Backups.write(archive, Backups.keys(8, 10), 1);
        assertEquals(3, backup(ExitCode.OK, "--list").lines().count());
        assertTrue(backup(ExitCode.OK, "--verify").contains(first.name() + " is intact: 7 keys"));

        assertTrue(backup(ExitCode.OK, "--prune", "--keep", "1").contains("Deleted " + first.name()));
        assertTrue(
                backup(ExitCode.FAILURE, "--verify", "--backup", first.name()).contains("has no backup named"));

        Files.delete(directory.resolve(second.chunkFiles().findFirst().orElseThrow()));
        assertTrue(backup(ExitCode.REFUSED, "--verify").contains("is missing"));
        Files.writeString(directory.resolve(Archive.manifestFile(second.name())), "MURMUR");
        assertTrue(backup(ExitCode.REFUSED, "--list").contains("is truncated"));
    }

    @Test
    void subcommandsDoTheSameAsOptions() throws IOException {
        Archive archive = Archive.open(new DirectoryStore(directory), null, true);
        Manifest first = Backups.write(archive, Backups.keys(7, 10), 1);
        Backups.write(archive, Backups.keys(8, 10), 1);
        assertEquals(backup(ExitCode.OK, "--list"), backup(ExitCode.OK, "list"));
        assertEquals(backup(ExitCode.OK, "--verify"), backup(ExitCode.OK, "verify"));
        String onlyFirst = backup(ExitCode.OK, "verify", "--backup", first.name());
        assertEquals(1, onlyFirst.lines().count());
        backup(ExitCode.USAGE, "prune");
        assertTrue(backup(ExitCode.OK, "prune", "--keep", "1").contains("Deleted " + first.name()));
    }

    @Test
    void prunesByAge() throws IOException {
        Archive archive = Archive.open(new DirectoryStore(directory), null, true);
        List<String> names = new ArrayList<>();
        for (int days : List.of(30, 20, 10, 5)) {
            try (BackupWriter writer = archive.beginBackup("cluster")) {
                Instant time = Instant.now().minus(Duration.ofDays(days));
                names.add(writer.commit(new ClusterState(time, List.of(), List.of(), List.of(), Map.of()))
                        .name());
            }
        }
        assertTrue(backup(ExitCode.USAGE, "prune", "--keep-for", "14").contains("such as 14d"));
        backup(ExitCode.OK, "prune", "--keep-for", "2w", "--keep", "3");
        assertEquals(names.subList(1, 4), archive.backupNames());
        backup(ExitCode.OK, "prune", "--keep-for", "14d", "--keep", "1");
        assertEquals(names.subList(2, 4), archive.backupNames());
        backup(ExitCode.OK, "prune", "--keep-for", "1h");
        assertEquals(names.subList(3, 4), archive.backupNames());
    }

    @Test
    void verifySaysThatTheDirectoryDoesNotExist() {
        Path missing = directory.resolve("missing");
        String output = run(ExitCode.REFUSED, "verify", missing.toString());
        assertTrue(output.contains("the directory " + missing + " does not exist"), output);
    }

    @Test
    void rejectsAnOptionBeforeTheSubcommand() {
        String output = run(ExitCode.USAGE, "--key-file", "key", "list", directory.toString());
        assertTrue(output.contains("Options must follow the command list"), output);
    }

    @Test
    void acceptsADirectoryThatIsNamedLikeASubcommand() {
        assertTrue(run(ExitCode.REFUSED, "--verify", "copy").contains("does not exist"));
    }

    @Test
    void refusesWrongArguments() {
        backup(ExitCode.USAGE, "--prune");
        assertTrue(backup(ExitCode.USAGE, "--list", "--s3-path-style").contains("s3://BUCKET"));
        assertThrows(CommandFailed.class, () -> ArchiveOpener.directoryOf("me@host:/backups"));
        backup(ExitCode.USAGE, "--prune", "--keep", "0");
        backup(ExitCode.USAGE, "--list", "--keep", "1");
        assertTrue(backup(ExitCode.FAILURE, "--list").contains("holds no online backups"));
        assertTrue(backup(ExitCode.REFUSED, "--verify").contains("is not a complete copy"));
    }
}
