package io.murmur.cli.backup;

import io.murmur.backup.ArchiveActions;
import io.murmur.backup.OnlineBackup;
import io.murmur.backup.Rehearsal;
import io.murmur.backup.Verification;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.MissingArchive;
import io.murmur.backup.archive.Retention;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.ProgressLine;
import io.murmur.storage.OfflineCopy;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Runs the actions of `murmur backup` and prints their results. An action reports failure by throwing an exception.
///
/// @param command the command whose output streams are used
public record BackupActions(CommandLine command) {

    private static final double BYTES_PER_MIB = 1 << 20;

    /// Returns the actions for a subcommand of `murmur backup`.
    ///
    /// @throws ParameterException if an option precedes the subcommand. Picocli passes such an option to the
    ///     parent, so `backup --key-file KEY create TARGET` would otherwise write an unencrypted backup.
    static BackupActions forSubcommand(CommandSpec subcommand) {
        ParseResult parent = subcommand.parent().commandLine().getParseResult();
        if (!parent.matchedOptions().isEmpty()) {
            throw new ParameterException(
                    subcommand.commandLine(),
                    "Options must follow the command " + subcommand.name() + ", but "
                            + parent.matchedOptions().getFirst().longestName() + " precedes it.");
        }
        return new BackupActions(subcommand.commandLine());
    }

    /// Backs up a running cluster to `target`.
    ///
    /// @param requiresExisting whether to fail instead of starting a new target
    /// @param isTerminal whether the output is a terminal, on which the progress line can be redrawn
    public void create(
            ReadOptions readOptions, ArchiveOpener opener, String target, boolean requiresExisting, boolean isTerminal)
            throws IOException, CommandFailed, InterruptedException {
        PrintWriter out = command.getOut();
        ProgressLine progress = new ProgressLine(out, isTerminal);
        try (ClusterReader cluster = readOptions.open(progress);
                Archive archive = requiresExisting ? opener.open(target) : opener.openOrCreate(target)) {
            if (archive.isNew()) {
                command.getErr()
                        .println("Started a new backup target in " + archive.location()
                                + ". If you expected earlier backups there, check the path and the mount."
                                + " Give scheduled backups --require-existing.");
            }
            Manifest backup = OnlineBackup.create(cluster, archive, false);
            progress.clear();
            out.printf(
                    Locale.ROOT,
                    "Backup %s in %s is complete: %s, %.1f MiB. Uploaded %.1f MiB.%n",
                    backup.name(),
                    archive.location(),
                    KeyNames.count(backup.keys()),
                    backup.bytes() / BYTES_PER_MIB,
                    backup.uploadedBytes() / BYTES_PER_MIB);
            cluster.warnings().forEach(out::println);
            out.flush();
        } catch (MissingArchive missing) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    missing.getMessage() + ". Check the path, and that its volume is mounted."
                            + " To make the first backup, run the command once without --require-existing");
        } finally {
            progress.clear();
        }
    }

    void list(ArchiveOpener opener, String target) throws IOException, CommandFailed {
        try (Archive archive = opener.open(target)) {
            new ArchiveActions(archive, command.getOut()).list();
        }
    }

    /// Verifies the backups in `target`. If `target` is a directory without backups, verifies it as a copy of a
    /// stopped node's data directory.
    ///
    /// @param name the only backup to verify; null for all backups
    /// @param acceptsLoss whether to give up the periods that were lost by damage
    void verify(ArchiveOpener opener, String target, @Nullable String name, boolean acceptsLoss)
            throws IOException, CommandFailed {
        Path directory = name == null ? ArchiveOpener.directoryOf(target) : null;
        if (directory != null && Files.notExists(directory)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the directory " + directory.toAbsolutePath().normalize()
                            + " does not exist. Check the path, and that its volume is mounted");
        } else if (directory != null && !Archive.existsIn(directory)) {
            reportCopy(OfflineCopy.verify(directory), directory);
            return;
        }
        try (Archive archive = opener.open(target)) {
            Verification verification = new Verification(archive, command.getOut());
            if (name == null) {
                verification.verifyAll(acceptsLoss);
            } else {
                verification.verifyBackup(name);
            }
        } catch (DamagedFile damaged) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(damaged.getMessage()));
        }
    }

    /// Verifies `target`, and rehearses its latest moments. Damage to older ones fails the command, but only after the
    /// rehearsal.
    void rehearse(ArchiveOpener opener, String target, boolean acceptsLoss, ScratchOptions scratchOptions)
            throws IOException, CommandFailed, InterruptedException {
        try (Archive archive = opener.open(target);
                Scratch scratch = scratchOptions.open()) {
            CommandFailed damage = null;
            try {
                new Verification(archive, command.getOut()).verifyAll(acceptsLoss);
            } catch (CommandFailed failed) {
                damage = failed;
            }
            new Rehearsal(archive, scratch, command.getOut()).run();
            if (damage != null) {
                throw damage;
            }
        } catch (MissingArchive | DamagedFile unusable) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(unusable.getMessage()));
        } catch (UncheckedIOException failure) {
            throw scratchOptions.explain(Objects.requireNonNull(failure.getCause()));
        } catch (IOException failure) {
            throw scratchOptions.explain(failure);
        }
    }

    /// Deletes the backups of each cluster that neither limit keeps.
    ///
    /// @param keep the number of backups, or null
    /// @param keepFor how far back moments stay restorable, or null
    void prune(ArchiveOpener opener, String target, @Nullable Integer keep, @Nullable Duration keepFor)
            throws IOException, CommandFailed {
        if (keep == null && keepFor == null) {
            throw new CommandFailed(ExitCode.USAGE, "say what to keep, such as --keep 14 or --keep-for 14d");
        } else if (keep != null && keep < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--keep must be at least 1");
        }
        var retention = new Retention(
                keep == null ? 0 : keep,
                keepFor == null ? Long.MAX_VALUE : Math.max(1, System.currentTimeMillis() - keepFor.toMillis()));
        try (Archive archive = opener.open(target)) {
            new ArchiveActions(archive, command.getOut()).prune(retention);
        }
    }

    /// Copies the data directory of a stopped node, and verifies the copy.
    void copy(Path dataDirectory, Path destination) throws IOException, CommandFailed {
        reportCopy(OfflineCopy.copy(dataDirectory, destination), destination);
    }

    private void reportCopy(OfflineCopy.Outcome outcome, Path copy) throws CommandFailed {
        switch (outcome) {
            case OfflineCopy.Outcome.Intact(OfflineCopy.Summary summary) ->
                command.getOut().println(describe(summary, copy));
            case OfflineCopy.Outcome.Refused(String message) -> throw new CommandFailed(ExitCode.REFUSED, message);
        }
    }

    private static String describe(OfflineCopy.Summary summary, Path copy) {
        return String.format(
                Locale.ROOT,
                "%s is a complete copy of node %s: %d files, %.1f MiB",
                copy.toAbsolutePath().normalize(),
                summary.node(),
                summary.files(),
                summary.bytes() / BYTES_PER_MIB);
    }
}
