package io.murmur.cli.export;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.RdbExport;
import io.murmur.backup.export.UnfinishedFile;
import io.murmur.backup.load.ProgressLine;
import io.murmur.cli.backup.ReadOptions;
import io.murmur.storage.failure.FileErrors;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur export`: writes all keys of a running cluster to an RDB file.
@Command(
        name = "export",
        description = "Writes all keys of a running cluster to an RDB file that Redis opens.",
        mixinStandardHelpOptions = true)
public final class ExportCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The file to write, such as dump.rdb.")
    private Path file = Path.of("");

    @Option(names = "--replace", description = "Overwrite the file if it exists.")
    private boolean replaces;

    @Option(
            names = "--stream-format",
            paramLabel = "old|new",
            description = "Needed only for a few streams: new for Redis 8.8, Valkey 9.1 and later, otherwise old.")
    private @Nullable String streamFormat;

    @Mixin
    private final ReadOptions readOptions;

    private final boolean isTerminal;

    /// @param environment the environment variables
    public ExportCommand(Map<String, String> environment, boolean isTerminal) {
        this.readOptions = new ReadOptions(environment);
        this.isTerminal = isTerminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailed, InterruptedException {
        Path target = file.toAbsolutePath();
        Path directory = target.getParent();
        if (file.toString().equals("-")) {
            throw new CommandFailed(
                    ExitCode.USAGE, "an export cannot go to standard output; name a file such as dump.rdb");
        } else if (directory == null || !Files.isDirectory(directory)) {
            throw new CommandFailed(ExitCode.USAGE, "the directory of " + target + " does not exist");
        } else if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw new CommandFailed(ExitCode.USAGE, target + " is not a regular file; name a file such as dump.rdb");
        } else if (Files.exists(target) && !replaces) {
            throw new CommandFailed(ExitCode.USAGE, target + " exists; give --replace to overwrite it");
        } else if (streamFormat != null && !List.of("old", "new").contains(streamFormat)) {
            throw new CommandFailed(ExitCode.USAGE, "--stream-format must be old or new");
        }
        // Write to a temporary file first, so that a failed export never leaves a partial file under the final name.
        try (UnfinishedFile temporaryFile = UnfinishedFile.createIn(directory)) {
            String summary = write(temporaryFile.channel());
            temporaryFile.moveTo(target);
            spec.commandLine().getOut().print(target + summary);
            spec.commandLine().getOut().flush();
            return ExitCode.OK;
        } catch (IOException failure) {
            throw new IOException(target + " cannot be written: " + FileErrors.describe(failure), failure);
        }
    }

    /// Writes the keys to `channel`. Returns the summary to print after the file name.
    private String write(FileChannel channel) throws IOException, CommandFailed, InterruptedException {
        ProgressLine progress = new ProgressLine(spec.commandLine().getOut(), isTerminal);
        try (ClusterReader cluster = readOptions.open(progress)) {
            return new RdbExport(streamFormat).write(cluster, channel);
        } finally {
            progress.clear();
        }
    }
}
