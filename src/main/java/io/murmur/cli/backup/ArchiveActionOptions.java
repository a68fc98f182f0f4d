package io.murmur.cli.backup;

import io.murmur.backup.ArchiveActions;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `backup` that work on existing backups.
final class ArchiveActionOptions {

    @Option(names = "--list", paramLabel = "TARGET", description = "List the online backups in a target.")
    private @Nullable String list;

    @Option(
            names = "--verify",
            paramLabel = "TARGET",
            description = "Read back all online backups in a target, or check the copy of a data directory.")
    private @Nullable String verify;

    @Option(names = "--backup", paramLabel = "NAME", description = "With --verify: only this backup.")
    private @Nullable String name;

    @Option(names = "--prune", paramLabel = "TARGET", description = "Delete old online backups from a target.")
    private @Nullable String prune;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "With --prune: how many of the newest backups of each cluster to keep.")
    private @Nullable Integer keep;

    /// Whether any of these options is given.
    boolean isGiven() {
        return Stream.of(list, verify, name, prune, keep).anyMatch(Objects::nonNull);
    }

    /// Whether the options ask for exactly one action, with all that it needs.
    boolean isOneAction() {
        return Stream.of(list, verify, prune).filter(Objects::nonNull).count() == 1
                && (name == null || verify != null)
                && (keep == null) == (prune == null);
    }

    boolean hasKeepWithoutPrune() {
        return keep != null && prune == null;
    }

    /// The directory of `--verify`, unless it has online backups.
    @Nullable
    Path copyToVerify() throws CommandFailed {
        Path directory = verify == null || name != null ? null : ArchiveOpener.directoryOf(verify);
        return directory == null || Archive.isIn(directory) ? null : directory;
    }

    void run(ArchiveOpener opener, PrintWriter out) throws IOException, CommandFailed {
        if (keep != null && keep < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--keep must be at least 1");
        }
        try (Archive archive = opener.open(Stream.of(list, verify, prune)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow())) {
            ArchiveActions actions = new ArchiveActions(archive, out);
            if (keep != null) {
                actions.prune(keep);
            } else if (verify != null) {
                actions.verify(name);
            } else {
                actions.list();
            }
        }
    }
}
