package io.murmur.cli.backup;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur backup verify`: reads back the backups in a target, or a copy of a data directory.
@Command(
        name = "verify",
        description = {
            "Checks the backups in a target, or a copy of a data directory.",
            "It reads all data back, and exits with 3 if a backup is damaged or a period was lost."
        },
        mixinStandardHelpOptions = true)
final class VerifySubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "TARGET",
            description = "A directory or s3://BUCKET/PREFIX with backups, or the directory of a copy.")
    private String target = "";

    @Option(names = "--backup", paramLabel = "NAME", description = "Check only this backup.")
    private @Nullable String backupName;

    @Option(
            names = "--rehearse",
            description = "Also replay the latest moment, without a cluster, and report its keys and the time it took.")
    private boolean rehearses;

    @Option(
            names = "--accept-loss",
            description = "Give up the periods that damage has destroyed, so that they no longer fail this command.")
    private boolean acceptsLoss;

    @Mixin
    private final ScratchOptions scratchOptions = new ScratchOptions();

    @Mixin
    private final ArchiveOptions archiveOptions;

    /// @param environment the environment variables
    VerifySubcommand(Map<String, String> environment) {
        this.archiveOptions = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        BackupActions actions = BackupActions.forSubcommand(spec);
        if (backupName != null && (rehearses || acceptsLoss)) {
            throw new CommandFailed(ExitCode.USAGE, "--backup cannot be combined with --rehearse or --accept-loss");
        } else if (rehearses) {
            actions.rehearse(archiveOptions.opener(), target, acceptsLoss, scratchOptions);
        } else {
            actions.verify(archiveOptions.opener(), target, backupName, acceptsLoss);
        }
        return ExitCode.OK;
    }
}
