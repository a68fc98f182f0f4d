package io.murmur.cli.backup;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur backup list`: lists the complete backups in a target.
@Command(name = "list", description = "Lists the backups in a target.", mixinStandardHelpOptions = true)
final class ListSubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "TARGET", description = "A directory or s3://BUCKET/PREFIX.")
    private String target = "";

    @Mixin
    private final ArchiveOptions archiveOptions;

    /// @param environment the environment variables
    ListSubcommand(Map<String, String> environment) {
        this.archiveOptions = new ArchiveOptions(environment);
    }

    @Override
    public Integer call() throws IOException, CommandFailed {
        BackupActions.forSubcommand(spec).list(archiveOptions.opener(), target);
        return ExitCode.OK;
    }
}
