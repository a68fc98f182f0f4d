package io.murmur.load.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command-line options that the drills share: the data directory, the report file, and the program that starts
/// the nodes.
public final class DrillOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec drill = CommandSpec.create();

    @Option(names = "--data", description = "Directory for the nodes' data (default: ${DEFAULT-VALUE}).")
    private Path data;

    @Option(names = "--report", description = "File for the report, which is also printed.")
    private Path report;

    @Option(
            names = {"--murmur", "--program"},
            description = "Murmur's start script (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    /// Creates the options with these default paths for the data and the report.
    public DrillOptions(String data, String report) {
        this.data = Path.of(data);
        this.report = Path.of(report);
    }

    /// Creates a plan from a command's own options, and reports invalid values as a usage error.
    public <P> P checked(Supplier<P> plan) {
        try {
            return plan.get();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(drill.commandLine(), e.getMessage(), e);
        }
    }

    /// Creates or empties the data directory, and returns it. Also deletes the last report, so that it is not
    /// mistaken for that of a run which ends early.
    public Path newFolder() throws IOException {
        Folders.renew(data);
        if (Files.isRegularFile(report, LinkOption.NOFOLLOW_LINKS)) {
            Files.delete(report);
        }
        return data;
    }

    public Path program() {
        return murmur.toAbsolutePath();
    }

    /// Returns the path of the report, after creating its directory.
    public Path report() throws IOException {
        Files.createDirectories(report.toAbsolutePath().getParent());
        return report;
    }

    /// Writes the report to standard output and to its file.
    public void writeReport(List<String> lines) throws IOException {
        lines.forEach(System.out::println);
        Files.write(report(), lines);
    }
}
