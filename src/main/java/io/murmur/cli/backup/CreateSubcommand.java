package io.murmur.cli.backup;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur backup create`: backs up a running cluster.
@Command(
        name = "create",
        description = {
            "Backs up a running cluster to a directory or an S3 bucket.",
            "Later backups to the same target upload mostly changes, yet each backup restores all keys."
        },
        mixinStandardHelpOptions = true)
final class CreateSubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "TARGET", description = "A directory or s3://BUCKET/PREFIX.")
    private String target = "";

    @Option(
            names = "--require-existing",
            description = "Fail instead of starting a new target, for example if its volume is not mounted.")
    private boolean requiresExisting;

    @Mixin
    private final ArchiveOptions archiveOptions;

    @Mixin
    private final ReadOptions readOptions;

    private final boolean isTerminal;

    /// @param environment the environment variables
    /// @param isTerminal whether the output is a terminal, on which the progress line can be redrawn
    CreateSubcommand(Map<String, String> environment, boolean isTerminal) {
        this.archiveOptions = new ArchiveOptions(environment);
        this.readOptions = new ReadOptions(environment);
        this.isTerminal = isTerminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        BackupActions.forSubcommand(spec)
                .create(readOptions, archiveOptions.opener(), target, requiresExisting, isTerminal);
        return ExitCode.OK;
    }
}
