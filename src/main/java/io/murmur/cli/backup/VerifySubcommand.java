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
            "It reads all data back, and exits with 3 if any of it is damaged."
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

    @Mixin
    private final ArchiveOptions archiveOptions;

    /// @param environment the environment variables
    VerifySubcommand(Map<String, String> environment) {
        this.archiveOptions = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed {
        BackupActions.forSubcommand(spec).verify(archiveOptions.opener(), target, backupName);
        return ExitCode.OK;
    }
}
