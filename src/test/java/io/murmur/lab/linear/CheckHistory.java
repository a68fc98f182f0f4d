package io.murmur.lab.linear;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command that runs the linearizability checker on a history file.
@Command(
        name = "load-tests/run check-history",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Checks whether a history is linearizable.",
        footer = {
            "",
            "Exit code 0: it is; 1: it is not; 2: wrong options, or a file that is not understood; 3: undecided.",
            "The format: src/test/java/io/murmur/lab/linear/HISTORIES.md."
        })
public final class CheckHistory implements Callable<Integer> {

    private static final int UNDECIDED = 3;

    @Parameters(paramLabel = "FILE", description = "Operations as JSON lines.")
    private Path file = Path.of("");

    @Option(
            names = "--runs",
            description = "How many operations to run for one group of linked keys (default: ${DEFAULT-VALUE}).")
    private long runsMax = LinearizabilityChecker.RUNS_MAX;

    @Option(names = "--folder", hidden = true, description = "Where the command was given.")
    private Path folder = Path.of("");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CheckHistory()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Path path = folder.resolve(file);
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            System.err.println("there is no file " + path + " that can be read");
            return CommandLine.ExitCode.USAGE;
        }
        List<Operation> history;
        try {
            history = HistoryFile.read(path);
        } catch (IllegalArgumentException fault) {
            System.err.println(file + ", " + fault.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        Verdict verdict = new LinearizabilityChecker(runsMax).check(history);
        System.out.println(history.size() + " operations, " + verdict);
        return switch (verdict) {
            case Verdict.Linearizable _ -> CommandLine.ExitCode.OK;
            case Verdict.NotLinearizable _ -> CommandLine.ExitCode.SOFTWARE;
            case Verdict.Undecided _ -> UNDECIDED;
        };
    }
}
