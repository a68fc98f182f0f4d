package io.murmur.cli.backup;

import io.murmur.backup.OnlineBackup;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.backup.archive.Manifest;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.load.ProgressLine;
import io.murmur.storage.Backup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `murmur backup`: backs up a running cluster or copies the data directory of a stopped node, and manages backups.
@Command(
        name = "backup",
        description = {
            "Backs up a running cluster to a directory or an S3 bucket. Later backups to the same target upload only"
                    + " what has changed. 'murmur restore' loads them into any cluster.",
            "With --data, it copies the data directory of a stopped node instead. Such a copy lacks what was written"
                    + " since: start a node from it with --accept-loss."
        },
        mixinStandardHelpOptions = true)
public final class BackupCommand implements Callable<Integer> {

    private static final double MEBI = 1 << 20;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory: murmur.node.data of a stopped node.")
    private @Nullable Path data;

    @Option(
            names = "--to",
            paramLabel = "TARGET",
            description = "A directory or s3://BUCKET/PREFIX. With --data: a directory that is empty or absent.")
    private @Nullable String target;

    @Option(
            names = "--require-existing",
            description = "With --to: fail instead of starting a new target, for example if its volume is not mounted.")
    private boolean requiresExisting;

    @Mixin
    private final ArchiveActionOptions actions = new ArchiveActionOptions();

    @Mixin
    private final ArchiveOptions archives;

    @Mixin
    private final ReadOptions source;

    private final boolean isTerminal;

    /// @param environment the environment variables
    public BackupCommand(Map<String, String> environment, boolean isTerminal) {
        this.source = new ReadOptions(environment);
        this.isTerminal = isTerminal;
        this.archives = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        if (actions.isOneAction() && data == null && target == null) {
            Path existing = actions.copyToVerify();
            if (existing != null) {
                return tell(Backup.verify(existing), existing);
            }
            actions.run(archives.opener(), spec.commandLine().getOut());
            return ExitCode.OK;
        }
        if (!actions.isGiven() && data == null && target != null) {
            return backUpCluster(target);
        }
        if (actions.hasKeepWithoutPrune()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--keep needs a command of its own: backup --prune TARGET --keep N");
        }
        // A copy is never encrypted or uploaded, so it must not accept the options for that.
        boolean hasOthers = spec.commandLine().getParseResult().matchedOptions().size() > 2;
        Path copy = target == null || hasOthers ? null : ArchiveOpener.directoryOf(target);
        if (data != null && copy != null) {
            return tell(Backup.copy(data, copy), copy);
        }
        throw new ParameterException(
                spec.commandLine(),
                "Give --data and --to, or --verify alone. For a running cluster, give --to without --data, --list"
                        + " alone, or --prune and --keep. A copy with --data goes to a directory, and takes no other"
                        + " option.");
    }

    private int backUpCluster(String to) throws IOException, CommandFailed, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        ProgressLine progress = new ProgressLine(out, isTerminal);
        ArchiveOpener opener = archives.opener();
        try (ClusterReader cluster = source.open(progress);
                Archive archive = requiresExisting ? opener.open(to) : opener.openOrCreate(to)) {
            if (archive.isNew()) {
                spec.commandLine()
                        .getErr()
                        .println("Started a new backup target in " + archive.location()
                                + ". If you expected earlier backups there, check the path and the mount."
                                + " Give scheduled backups --require-existing.");
            }
            Manifest backup = OnlineBackup.make(cluster, archive);
            progress.clear();
            out.printf(
                    Locale.ROOT,
                    "Backup %s in %s is complete: %d keys, %.1f MiB. Uploaded %.1f MiB.%n",
                    backup.name(),
                    archive.location(),
                    backup.keys(),
                    backup.bytes() / MEBI,
                    backup.uploadedBytes() / MEBI);
            cluster.warnings().forEach(out::println);
            out.flush();
            return ExitCode.OK;
        } finally {
            progress.clear();
        }
    }

    private int tell(Backup.Outcome outcome, Path where) throws CommandFailed {
        return switch (outcome) {
            case Backup.Outcome.Whole(Backup.Summary summary) -> {
                spec.commandLine().getOut().println(sentence(summary, where));
                yield ExitCode.OK;
            }
            case Backup.Outcome.Refused(String sentence) -> throw new CommandFailed(ExitCode.REFUSED, sentence);
        };
    }

    private static String sentence(Backup.Summary summary, Path where) {
        return String.format(
                Locale.ROOT,
                "%s is a complete copy of node %s: %d files, %.1f MiB",
                where.toAbsolutePath().normalize(),
                summary.node(),
                summary.files(),
                summary.bytes() / MEBI);
    }
}
