package io.murmur.cli.backup;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur backup prune`: deletes old backups and the files that only they need.
@Command(name = "prune", description = "Deletes old backups from a target.", mixinStandardHelpOptions = true)
final class PruneSubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "TARGET", description = "A directory or s3://BUCKET/PREFIX.")
    private String target = "";

    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "Keep the newest N backups of each cluster. Those that 'backup follow' has made do not count.")
    private @Nullable Integer keep;

    @Option(
            names = "--keep-for",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Keep every backup and moment of this age, such as 14d. With --keep, keep what either keeps.")
    private @Nullable Duration keepFor;

    @Mixin
    private final ArchiveOptions archiveOptions;

    /// @param environment the environment variables
    PruneSubcommand(Map<String, String> environment) {
        this.archiveOptions = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed {
        BackupActions.forSubcommand(spec).prune(archiveOptions.opener(), target, keep, keepFor);
        return ExitCode.OK;
    }
}
