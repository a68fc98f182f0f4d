package io.murmur.cli.backup;

import io.murmur.backup.FeedFollower;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.load.ProgressLine;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The command `murmur backup follow`.
@Command(
        name = "follow",
        description = {
            "Copies the change feeds of a cluster to a target every five seconds, until it is stopped.",
            "It first makes a backup, and again whenever changes are missing. 'murmur restore --at' then restores any"
                    + " moment."
        },
        mixinStandardHelpOptions = true)
final class FollowSubcommand implements Callable<Integer> {

    private static final long ROUND_MILLIS = 5_000;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "TARGET", description = "A directory or s3://BUCKET/PREFIX.")
    private String target = "";

    @Option(
            names = "--require-existing",
            description = "Fail instead of starting a new target, for example if its volume is not mounted.")
    private boolean requiresExisting;

    @Option(names = "--once", description = "Copy the changes up to now, and exit.")
    private boolean runsOnce;

    @Mixin
    private final ArchiveOptions archiveOptions;

    @Mixin
    private final ReadOptions readOptions;

    FollowSubcommand(Map<String, String> environment) {
        this.archiveOptions = new ArchiveOptions(environment);
        this.readOptions = new ReadOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        PrintWriter out = BackupActions.forSubcommand(spec).command().getOut();
        ProgressLine progress = new ProgressLine(out, false);
        FeedFollower.Connector connector = () -> readOptions.open(progress);
        try (ClusterReader first = connector.open();
                Archive archive = requiresExisting
                        ? archiveOptions.opener().open(target)
                        : archiveOptions.opener().openOrCreate(target)) {
            FeedFollower follower = new FeedFollower(connector, archive, progress::printLine);
            // A mistake in the options or the cluster ends the command. After one good round, it outlasts any outage.
            follower.runRound(first);
            while (!runsOnce) {
                try (ClusterReader cluster = connector.open()) {
                    follow(follower, cluster);
                } catch (IOException | CommandFailed failure) {
                    progress.printLine("The backup is falling behind, and tries again: " + failure.getMessage());
                    Pause.millis(ROUND_MILLIS);
                }
            }
            return ExitCode.OK;
        } finally {
            out.flush();
        }
    }

    private static void follow(FeedFollower follower, ClusterReader cluster)
            throws IOException, CommandFailed, InterruptedException {
        while (true) {
            long startNanos = System.nanoTime();
            follower.runRound(cluster);
            Pause.millis(Math.max(1, ROUND_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)));
        }
    }
}
