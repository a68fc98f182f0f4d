package io.murmur.cli.backup;

import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur backup copy`: copies the data directory of a stopped node.
@Command(
        name = "copy",
        description = {
            "Copies the data directory of a stopped node, and checks the copy.",
            "A copy lacks all later writes, so a node starts from it only with --accept-loss."
        },
        mixinStandardHelpOptions = true)
final class CopySubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "DATA", description = "The data directory: the node's murmur.node.data.")
    private Path dataDirectory = Path.of("");

    @Parameters(index = "1", paramLabel = "DESTINATION", description = "A directory that is empty or does not exist.")
    private String destination = "";

    @Override
    public Integer call() throws IOException, CommandFailed {
        BackupActions actions = BackupActions.forSubcommand(spec);
        Path directory = ArchiveOpener.directoryOf(destination);
        if (directory == null) {
            throw new ParameterException(spec.commandLine(), "The destination of a copy cannot be a bucket.");
        }
        actions.copy(dataDirectory, directory);
        return ExitCode.OK;
    }
}
