package io.murmur.rules.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.palantir.javaformat.java.FormatterException;
import io.murmur.rules.tree.RecentFiles;
import io.murmur.rules.tree.SourceTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Rejects sources that [FormatCommand] would change.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
final class FormatTest {

    private static final String TIDY = """
        package example;

        import java.util.List;

        /// A table, left as it is:
        ///
        /// | a | b |
        /// |---|---|
        sealed interface Shape permits Shape.Circle, Shape.Square {

            record Circle(int radius, String name) implements Shape {}

            /// No sides to speak of.
            record Square(int side) implements Shape {}

            static int area(Shape shape) {
                return switch (shape) {
                    case Circle(int radius, _) when radius > 3 -> radius;
                    case Circle(_, _) -> 0;
                    case Square _ -> List.of(shape).size();
                };
            }
        }
        """;

    private static final List<String> EXPORTED = List.of("api", "code", "file", "parser", "tree", "util");

    private final SourceFormatter formatter = new SourceFormatter();

    @TempDir
    private Path folder;

    @Test
    void sourcesAreFormatted() throws IOException, InterruptedException {
        List<Path> files =
                SourceTrees.files().stream().filter(RecentFiles.ofTier()).toList();
        assertEquals(List.of(), check(files), "run: mvn -q exec:exec@format");
    }

    @Test
    void checkListsUnformattedFilesAndChangesNothing() throws IOException, InterruptedException {
        Path tidy = Files.writeString(folder.resolve("Shape.java"), TIDY);
        Path untidy = Files.writeString(folder.resolve("Untidy.java"), "class Untidy{}");
        assertEquals(List.of("not formatted: " + untidy), check(List.of(tidy, untidy)));
        assertEquals("class Untidy{}", Files.readString(untidy));
    }

    /// Checks the files, and returns the problems found. The check runs in a separate process that
    /// uses only the C1 compiler. That takes a third less CPU time, and leaves this process's C2 compiler to the
    /// simulations.
    private List<String> check(List<Path> files) throws IOException, InterruptedException {
        Path list = Files.write(
                folder.resolve("files.txt"), files.stream().map(Path::toString).toList());
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xms512m",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UseTransparentHugePages",
                "-Xlog:disable"));
        EXPORTED.forEach(
                name -> command.add("--add-exports=jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED"));
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                FormatCommand.class.getName(),
                "--check",
                list.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader reader = process.inputReader()) {
            // The JVM announces options that it takes from the environment.
            List<String> output =
                    reader.lines().filter(line -> !line.contains("Picked up ")).toList();
            assertEquals(0, process.waitFor(), () -> String.join("\n", output));
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void leavesFormattedSourceUnchanged() throws FormatterException {
        assertEquals(TIDY, formatter.format(TIDY));
    }

    @Test
    void refusesWrongIndentation() throws FormatterException {
        assertNotEquals("class A {\n  int b;\n}\n", formatter.format("class A {\n  int b;\n}\n"));
    }

    @Test
    void removesUnusedImportsAndTheirLines() throws FormatterException {
        assertEquals(TIDY, formatter.format(TIDY.replace("import", "import java.util.Map;\nimport")));
    }

    @Test
    void shortensUnnamedPatterns() throws FormatterException {
        assertEquals(TIDY, formatter.format(TIDY.replace("(_, _)", "(var _,var _)")));
    }

    @Test
    void refusesCommentsThatAreTooLong() {
        String comment = "    /// " + "word ".repeat(23) + "and\n";
        assertThrows(FormatterException.class, () -> formatter.format("class A {\n" + comment + "    int b;\n}\n"));
    }

    @Test
    void reportsShorterLimitForIndentedContinuationLine() {
        String comment = "    /// First line.\n    /// " + "word ".repeat(21) + "last\n";

        FormatterException refused = assertThrows(
                FormatterException.class, () -> formatter.format("class A {\n" + comment + "    int b;\n}\n"));

        assertTrue(refused.getMessage().contains("line 3: break this comment at 116 columns"), refused.getMessage());
    }

    @Test
    void refusesInvalidJava() {
        assertThrows(FormatterException.class, () -> formatter.format("class {"));
    }
}
