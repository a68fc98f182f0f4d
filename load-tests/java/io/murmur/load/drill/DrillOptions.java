package io.murmur.load.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Options that all of these load tests have: the folder for data, the file for the report, and the nodes to
/// start.
public final class DrillOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec drill = CommandSpec.create();

    @Option(names = "--data", description = "Folder for the data of the nodes (default: ${DEFAULT-VALUE}).")
    private Path data;

    @Option(names = "--report", description = "Where the report goes, beside the screen.")
    private Path report;

    @Option(
            names = {"--murmur", "--program"},
            description = "Start script of Murmur (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    /// Uses these paths for data and report by default.
    public DrillOptions(String data, String report) {
        this.data = Path.of(data);
        this.report = Path.of(report);
    }

    /// Creates a plan from the other options. Invalid values are reported to the user.
    public <P> P checked(Supplier<P> plan) {
        try {
            return plan.get();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(drill.commandLine(), e.getMessage(), e);
        }
    }

    /// The folder for data, new and empty.
    public Path newFolder() throws IOException {
        Folders.renew(data);
        return data;
    }

    public Path program() {
        return murmur.toAbsolutePath();
    }

    /// The file of the report, in an existing folder.
    public Path report() throws IOException {
        Files.createDirectories(report.toAbsolutePath().getParent());
        return report;
    }

    /// Writes the report to the screen and to its file.
    public void tell(List<String> lines) throws IOException {
        lines.forEach(System.out::println);
        Files.write(report(), lines);
    }
}
