package io.murmur.load.bench;

import io.murmur.load.drill.DrillOptions;
import io.murmur.load.scene.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option `--before`. Runs a benchmark with this build and then with another one, and writes one report.
public final class Builds {

    /// A benchmark of one build.
    public interface Benchmark {

        /// Starts the build, measures it and stops it.
        ///
        /// @param program the start script of the build
        /// @param folder the directory for its data
        /// @param report receives the lines of its report
        /// @return whether the build reached all required figures
        boolean run(Path program, Path folder, List<String> report) throws IOException, InterruptedException;
    }

    @Option(names = "--before", description = "The start script of another build, which is measured but not judged.")
    private @Nullable Path before;

    /// Returns the exit code, which depends only on this build.
    ///
    /// @param conditions facts about the measurement, one per line
    public int run(DrillOptions options, String title, List<String> conditions, Benchmark benchmark)
            throws IOException, InterruptedException {
        Path folder = options.newFolder().toAbsolutePath();
        List<String> report =
                new ArrayList<>(List.of("# " + title, "", "- " + Machine.description(), "- " + Machine.disk(folder)));
        conditions.forEach(line -> report.add("- " + line));
        report.add("\n## This build\n");
        boolean passes = run(benchmark, options.program(), folder.resolve("this"), report);
        if (before != null) {
            report.add("\n## The other build, which is not judged\n");
            var _ = run(benchmark, before.toAbsolutePath(), folder.resolve("before"), report);
        }
        options.writeReport(report);
        return passes ? 0 : 1;
    }

    private static boolean run(Benchmark benchmark, Path program, Path folder, List<String> report)
            throws InterruptedException {
        try {
            // The start script may have to build the program first, which must not be measured.
            Commands.succeed(List.of(program.toString(), "--version"));
            return benchmark.run(program, folder, report);
        } catch (IOException e) {
            report.add("NO RESULT: " + e.getMessage());
            return false;
        }
    }
}
