package io.murmur.cli.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.follow.ConnectedCluster;
import io.murmur.backup.follow.FeedFollower;
import io.murmur.backup.follow.FollowLoop;
import io.murmur.backup.load.ProgressLine;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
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
            "It makes a backup whenever the changes continue none. 'murmur restore --at' then restores any" + " moment."
        },
        mixinStandardHelpOptions = true)
final class FollowSubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "TARGET", description = "A directory or s3://BUCKET/PREFIX.")
    private String target = "";

    @Option(
            names = "--require-existing",
            description = "Fail instead of starting a new target, for example if its volume is not mounted.")
    private boolean requiresExisting;

    @Option(
            names = "--once",
            description = "Exit as soon as the present can be restored, which it checks by reading the files back.")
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
        Archive.Mode mode = requiresExisting ? Archive.Mode.REPAIR : Archive.Mode.CREATE_OR_REPAIR;
        try (ConnectedCluster cluster = new ConnectedCluster(() -> readOptions.open(progress), progress::printLine)) {
            // A wrong address must not leave a new target behind.
            var _ = cluster.namespaces();
            try (Archive archive = archiveOptions.opener().open(target, mode)) {
                var follower = new FeedFollower(cluster, archive, new FeedFollower.Settings(mode), progress::printLine);
                FollowLoop loop = new FollowLoop(follower, cluster, progress::printLine);
                // A mistake in the options or the cluster ends the command, but no later outage does.
                loop.runUntilRestorable(runsOnce);
                if (!runsOnce) {
                    loop.runForever();
                }
            }
            return ExitCode.OK;
        } finally {
            out.flush();
        }
    }
}
