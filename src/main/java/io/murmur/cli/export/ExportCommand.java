package io.murmur.cli.export;

import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.load.ProgressLine;
import io.murmur.storage.DurableFile;
import io.murmur.storage.failure.FileTrouble;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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

    /// The oldest Redis that opens each version of the file.
    private static final Map<Integer, String> REDIS_BY_VERSION = Map.of(9, "5.0", 10, "7.0", 11, "7.2", 12, "7.4");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The file to write, such as dump.rdb.")
    private Path file = Path.of("");

    @Option(names = "--replace", description = "Overwrite the file if it exists.")
    private boolean replaces;

    @Mixin
    private final ReadOptions source;

    private final boolean isTerminal;

    /// @param environment the environment variables
    public ExportCommand(Map<String, String> environment, boolean isTerminal) {
        this.source = new ReadOptions(environment);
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
        }
        Path unfinished = Files.createTempFile(directory, "murmur-export-", ".tmp");
        unfinished.toFile().deleteOnExit();
        try {
            String summary = write(unfinished);
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFile.syncFolder(directory);
            spec.commandLine().getOut().print(target + summary);
            spec.commandLine().getOut().flush();
            return ExitCode.OK;
        } catch (IOException failure) {
            throw new IOException(target + " cannot be written: " + FileTrouble.sentence(failure), failure);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /// Returns what the user is told, behind the name of the file.
    private String write(Path unfinished) throws IOException, CommandFailed, InterruptedException {
        ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), isTerminal);
        try (ClusterReader cluster = source.open(progress);
                FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
            RdbFileSink sink = new RdbFileSink(channel);
            cluster.read(sink);
            RdbFileSink.Counts counts = sink.finish();
            List<String> lines = new ArrayList<>();
            lines.add(" has " + counts.keys() + " keys. It needs Redis " + REDIS_BY_VERSION.get(sink.version())
                    + " or later.");
            if (counts.conflicts() > 0) {
                lines.add(counts.conflicts() + " keys had concurrent values. The file has the one that GET returns.");
            }
            lines.addAll(cluster.warnings());
            return String.join("\n", lines) + "\n";
        } finally {
            progress.clear();
        }
    }
}
