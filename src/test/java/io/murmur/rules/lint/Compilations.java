package io.murmur.rules.lint;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/// Runs the compiler several times in one JVM, so that the later runs use the linter's optimized code.
final class Compilations {

    static final String ARGUMENTS = "arguments.txt";
    static final String OUTPUT = "output.txt";

    private Compilations() {}

    /// Each directory has the [#ARGUMENTS] of one run, one per line. It gets the [#OUTPUT], which ends with the exit
    /// code.
    public static void main(String[] directories) throws IOException {
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        for (String directory : directories) {
            String[] arguments =
                    Files.readAllLines(Path.of(directory, ARGUMENTS)).toArray(String[]::new);
            try (PrintWriter output = new PrintWriter(Path.of(directory, OUTPUT).toFile(), StandardCharsets.UTF_8)) {
                output.println("exit code " + javac.run(output, output, arguments));
            }
        }
    }
}
