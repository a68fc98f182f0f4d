package io.murmur.rules.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.util.Plugin;
import io.murmur.rules.tree.ChangedSources;
import io.murmur.rules.tree.SourceTrees;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The linter finds nothing in any file that has changed. The null checks find nothing in any file, since a
/// change in one file can make another one wrong.
///
/// It runs beside the other tests, in a process with C1 alone. As a part of each compilation it would take twice the
/// processor time, and make every start of a single test wait.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
final class LinterTest {

    /// What must be found, so that a linter that is switched off fails the test, too. Only its compiled package says
    /// that it is checked for nulls.
    private static final String FAULTY = """
        package io.murmur.rules;

        import org.jspecify.annotations.Nullable;

        final class Faulty {
            sealed interface Shape {}
            record Circle() implements Shape {}
            record Square() implements Shape {}

            static int corners(Shape shape) {
                return switch (shape) {
                    case Circle _ -> 0;
                    default -> 4;
                };
            }

            static void count(Shape shape) {
                switch (shape) {
                    case Circle _ -> {}
                    case null, default -> {}
                }
            }

            static int length(@Nullable String text) {
                return text.length();
            }

            static String firstWord(String text) {
                return text.split(" ")[0];
            }
        }
        """;

    private static final String FAULTS_OF_TYPES = """
        13: warning: [SealedSwitch] default over a sealed type hides new subtypes
        20: warning: [SealedSwitch] default over a sealed type hides new subtypes
        25: warning: [NullAway] dereferenced expression text is @Nullable
        """;

    private static final String OTHER_FAULTS =
            "29: warning: [StringSplitter] String.split(String) has surprising behavior\n";

    private static final List<String> EXPORTED =
            List.of("api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util");

    private static final Path PROGRAM = Path.of("src", "main", "java");
    private static final Path TESTS = Path.of("src", "test", "java");

    @TempDir
    private Path folder;

    @Test
    void findsOnlyPlantedFaultsInChangedFiles() throws IOException {
        assertFinds(FAULTS_OF_TYPES + OTHER_FAULTS, "", ChangedSources.files());
    }

    @Test
    void nullChecksFindOnlyPlantedFaultsInAllFiles() throws IOException {
        assertFinds(FAULTS_OF_TYPES, "-XepDisableAllChecks ", SourceTrees.files());
    }

    /// @param options of Error Prone, each followed by a space
    private void assertFinds(String expected, String options, List<Path> files) throws IOException {
        Path faulty = folder.resolve("Faulty.java");
        Files.writeString(faulty, FAULTY);
        // Registered only here: on the class path every compiler would look for it, also before it is compiled.
        Path services = Files.createDirectories(folder.resolve("META-INF").resolve("services"));
        Files.writeString(services.resolve(Plugin.class.getName()), SealedSwitch.class.getName());
        List<String> command = linter(options);
        command.add(faulty.toString());
        files.stream().filter(file -> !isSecondDescription(file)).forEach(file -> command.add(file.toString()));
        Process linter = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader reader = linter.inputReader()) {
            List<String> output = reader.readAllLines();
            String findings = output.stream()
                    .filter(line -> line.contains(": warning: ") || line.contains("error: "))
                    .map(line -> line.replace(faulty + ":", "") + "\n")
                    .collect(Collectors.joining());
            assertEquals(expected, findings, () -> String.join("\n", output));
        } finally {
            linter.destroyForcibly();
        }
    }

    /// Whether the file describes a package of tests that the program has, too. The compiler takes one description.
    private static boolean isSecondDescription(Path file) {
        return file.endsWith("package-info.java")
                && file.startsWith(TESTS)
                && Files.exists(PROGRAM.resolve(TESTS.relativize(file)));
    }

    /// The compiler with its checks, stopping before it writes classes.
    private List<String> linter(String options) {
        String classPath = System.getProperty("java.class.path");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseParallelGC",
                "-J-Xms2g",
                "-J-Xmx2g",
                "-J-XX:+IgnoreUnrecognizedVMOptions",
                "-J-XX:+UseTransparentHugePages",
                "-proc:none",
                "-implicit:none",
                "--class-path",
                classPath,
                "--processor-path",
                folder + File.pathSeparator + classPath,
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "--should-stop=ifNoError=FLOW",
                "-Xmaxwarns",
                "1000",
                "-Xplugin:SealedSwitch",
                "-Xplugin:ErrorProne " + options + "-Xep:NullAway:WARN -XepOpt:NullAway:OnlyNullMarked=true"));
        for (String name : EXPORTED) {
            String module = "jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED";
            command.add("-J--add-opens=" + module);
            command.add("-J--add-exports=" + module);
            command.add("--add-exports=" + module);
        }
        return command;
    }
}
