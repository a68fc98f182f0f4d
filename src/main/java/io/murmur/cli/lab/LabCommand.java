package io.murmur.cli.lab;

import io.murmur.cli.command.CommandContext;
import io.murmur.cli.process.GracefulExit;
import io.murmur.lab.Lab;
import io.murmur.lab.LabPage;
import io.murmur.lab.LabResult;
import io.murmur.lab.LabText;
import io.murmur.lab.Progress;
import io.murmur.lab.local.JavaCommand;
import io.murmur.storage.Directories;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur lab`, which runs the [Lab] and prints its result. The exit code is 1 if a protocol violated one
/// of its guarantees, or if the run did not finish.
@Command(
        name = "lab",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Compares the six protocols on real nodes of this machine, over a simulated network. It measures your"
                    + " workload, cuts the network, kills a node, and recommends a protocol.",
            "Example: bin/murmur lab --profile usa --reads 90%% --quick"
        })
public final class LabCommand implements Callable<Integer> {

    private static final long STOP_TIMEOUT_MILLIS = 15_000;

    /// The JVM flag that turns off the optimising compiler in a short run. The compilers of several new JVMs would
    /// keep a small machine busy for the whole run and distort the measurements.
    private static final String QUICK_COMPILER_FLAG = "-XX:TieredStopAtLevel=1";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "The file for the HTML report. An existing file is replaced. Default: murmur-lab.html.")
    private Path reportFile = Path.of("murmur-lab.html");

    @Option(names = "--json", description = "Print the result as JSON instead of tables.")
    private boolean isJson;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Create the nodes' temporary directory in DIR. Default: the system's temporary directory.")
    private Path dataParent = Path.of(System.getProperty("java.io.tmpdir"));

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final CommandContext context;

    public LabCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Lab lab = options.toLab(spec.root().commandLine().getParseResult().originalArgs());
        requireWritable(dataParent, "--data");
        if (Files.exists(reportFile) && !(Files.isRegularFile(reportFile) && Files.isWritable(reportFile))) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--report is " + reportFile + ", which is not a file that can be written");
        } else if (!Files.exists(reportFile)) {
            requireWritable(Objects.requireNonNull(reportFile.toAbsolutePath().getParent()), "--report");
        } else if (options.isRoundTripFile(reportFile)) {
            throw new CommandFailed(ExitCode.USAGE, "--report would overwrite the file of --round-trips");
        }
        // On Ctrl-C, interrupt this thread, so that the lab stops its nodes and deletes their directory.
        return new GracefulExit(context.process())
                .run(() -> run(lab), Thread.currentThread()::interrupt, STOP_TIMEOUT_MILLIS);
    }

    private static void requireWritable(Path directory, String option) throws CommandFailed {
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new CommandFailed(
                    ExitCode.USAGE, option + " needs " + directory + " to be a directory that can be written");
        }
    }

    private int run(Lab lab) throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        Progress progress = new Progress(err, context.isTerminal(), lab.stepCount());
        Path directory = Files.createTempDirectory(dataParent.toAbsolutePath(), "murmur-lab-");
        List<String> javaCommand = lab.isShort()
                ? JavaCommand.build(context.mainClass(), QUICK_COMPILER_FLAG)
                : JavaCommand.build(context.mainClass());
        LabResult result;
        try {
            result = lab.run(directory, javaCommand, context.environment(), progress);
        } catch (InterruptedException interrupted) {
            progress.clear();
            err.println("murmur: the lab was stopped before it had a result");
            return ExitCode.FAILURE;
        } finally {
            progress.clear();
            Directories.delete(directory);
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(isJson ? Json.format(result) : LabText.render(result));
        out.flush();
        Files.writeString(reportFile, LabPage.render(result));
        err.println("\nThe report with graphs is " + reportFile.toAbsolutePath());
        if (!result.isPassed()) {
            err.println("murmur: a protocol has failed its checks; please report that with this result");
        }
        return result.isPassed() ? ExitCode.OK : ExitCode.FAILURE;
    }
}
