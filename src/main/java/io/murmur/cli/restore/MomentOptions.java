package io.murmur.cli.restore;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.changes.LiveFeed;
import io.murmur.backup.changes.MomentSearch;
import io.murmur.backup.changes.Moments;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.restore.Selection;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that choose a moment after a backup.
final class MomentOptions {

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Restore the state at this time, such as '2027-01-31 14:05', '14:05 UTC' or '10 minutes ago'."
                    + " Needs a change feed.")
    private @Nullable String time;

    @Option(
            names = "--before-flush",
            description = "Restore the state just before the last FLUSHDB or FLUSHALL. Needs a change feed.")
    private boolean isBeforeFlush;

    @Option(
            names = "--temporary-directory",
            paramLabel = "DIRECTORY",
            description =
                    "Where --at, --before-flush and --exact keep their temporary files. Default: that of the system.")
    private Path temporaryDirectory = Path.of(System.getProperty("java.io.tmpdir"));

    private @Nullable ZonedDateTime moment;

    boolean isGiven() {
        return time != null || isBeforeFlush;
    }

    /// Checks the options, and converts a relative time to an absolute one.
    void validate(CommandLine command) throws CommandFailed {
        if (time != null && isBeforeFlush) {
            throw new ParameterException(command, "Give only one of --at and --before-flush.");
        }
        moment = time == null ? null : Moments.parse(time, Clock.system(ZoneId.systemDefault()));
    }

    Scratch openScratch() throws IOException, CommandFailed {
        if (!Files.isDirectory(temporaryDirectory) || !Files.isWritable(temporaryDirectory)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    temporaryDirectory
                            + " is not a directory that can be written; choose one with --temporary-directory");
        }
        return new Scratch(temporaryDirectory);
    }

    /// Returns the backups from which a moment is looked for. They belong to one cluster.
    static List<Manifest> candidates(Archive archive, @Nullable String backupName, String clusterId)
            throws IOException, CommandFailed {
        List<Manifest> all = backupName == null ? archive.backupsWithFeeds() : List.of(archive.find(backupName));
        List<Manifest> own = all.stream()
                .filter(backup -> backup.clusterId().equals(clusterId))
                .toList();
        if (own.isEmpty() && all.stream().map(Manifest::clusterId).distinct().count() > 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the target has backups of several clusters; nothing was restored. Choose one with --backup");
        }
        return all.isEmpty() ? List.of(archive.find(null)) : own.isEmpty() ? all : own;
    }

    /// Finds the moment, and reports it.
    MomentSearch.Found find(
            Archive archive,
            List<Manifest> backups,
            Selection selection,
            @Nullable LiveFeed live,
            Scratch scratch,
            PrintWriter out)
            throws IOException, CommandFailed, InterruptedException {
        ZoneId zone = moment == null ? ZoneId.systemDefault() : moment.getZone();
        MomentSearch history = new MomentSearch(
                archive, backups, selection.namespaces(), selection.databaseMask(), live, scratch, zone);
        MomentSearch.Found found = moment == null
                ? history.beforeLastFlush()
                : history.at(moment.toInstant().toEpochMilli());
        String described = Moments.describe(found.millis(), zone);
        out.println("Restoring the state " + (moment == null ? "before the flush at " : "at ") + described
                + ", from a backup and " + KeyNames.count(found.replay().count(), "change") + ".");
        List<String> withoutFeed = new ArrayList<>(selection.namespaces());
        found.backup().state().feeds().forEach(feed -> withoutFeed.remove(feed.namespace()));
        withoutFeed.removeAll(found.backup().state().skippedNamespaces());
        if (!withoutFeed.isEmpty()) {
            out.println("Restored only as of the backup, for lack of a change feed: " + String.join(", ", withoutFeed)
                    + ".");
        }
        if (moment != null) {
            out.println("If this restore is interrupted, run it again with --at " + found.millis() + ".");
        }
        return found;
    }
}
