package io.murmur.cli.backup;

import io.murmur.backup.changes.Scratch;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The option for the temporary files of a restore or a rehearsal.
public final class ScratchOptions {

    @Option(
            names = "--temporary-directory",
            paramLabel = "DIRECTORY",
            description = "Where to keep the changed keys while changes are replayed. Default: that of the system.")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    public Scratch open() throws IOException, CommandFailed {
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    directory + " is not a directory that can be written; choose one with --temporary-directory");
        }
        return new Scratch(directory);
    }

    /// Returns the failure to report. A full disk can only be the temporary one, because a failed write to the target
    /// never ends these commands.
    public IOException explain(IOException failure) {
        return FileErrors.isDiskFull(failure)
                ? new IOException(
                        "the temporary directory " + directory + " is full. It must hold the keys that have changed"
                                + " since the backup; choose a larger one with --temporary-directory",
                        failure)
                : failure;
    }
}
