package io.murmur.rules.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.util.Plugin;
import io.murmur.rules.tree.SourceTrees;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Checks that the linter (Error Prone) finds nothing in any file, and that the null checks (NullAway) find nothing
/// in the server, the client and the examples.
///
/// The linter runs in parallel with the other tests, in processes that use only the C1 compiler. As a part of each
/// compilation, it would leave the other cores idle and delay every run of a single test.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class LinterTest {

    /// A source with planted faults that the linter must find, so that a disabled linter also fails the test. Null
    /// checks apply to this source only because its compiled package is marked for them.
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

    private static final String SWITCH_FAULTS = """
        13: warning: [SealedSwitch] default over a sealed type hides new subtypes
        20: warning: [SealedSwitch] default over a sealed type hides new subtypes
        """;

    private static final String NULL_FAULT = "25: warning: [NullAway] dereferenced expression text is @Nullable\n";

    private static final String SPLIT_FAULT =
            "29: warning: [StringSplitter] String.split(String) has surprising behavior\n";

    private static final String FAULTY_17 = """
        package io.murmur.rules;

        final class Faulty {
            static int length(@org.jspecify.annotations.Nullable String text) {
                return text.length();
            }
        }
        """;

    private static final String NULL_FAULT_17 = "5: warning: [NullAway] dereferenced expression text is @Nullable\n";

    private static final List<String> EXPORTED =
            List.of("api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util");

    private static final Path CHECKS_OFF = Path.of("src", "test", "resources", "linter-checks-off.txt");

    @TempDir
    private Path folder;

    @Test
    void findsOnlyPlantedFaultsInServer() throws IOException {
        assertFinds(
                SWITCH_FAULTS + NULL_FAULT + SPLIT_FAULT, FAULTY, linter("-Xep:NullAway:WARN"), LinterTest::isOfServer);
    }

    /// Lints as Java 17, so that the linter does not ask for newer syntax.
    @Test
    void findsOnlyPlantedFaultsInClientAndExamples() throws IOException {
        List<String> command = linter("-Xep:NullAway:WARN");
        command.addAll(List.of("--source", "17", "-Xlint:-options"));
        assertFinds(NULL_FAULT_17, FAULTY_17, command, file -> !isOfServer(file) && !SourceTrees.isTest(file));
    }

    @Test
    void findsOnlyPlantedFaultsInTests() throws IOException {
        assertFinds(SWITCH_FAULTS + SPLIT_FAULT, FAULTY, linter("-Xep:NullAway:OFF"), SourceTrees::isTest);
    }

    private static boolean isOfServer(Path file) {
        return file.startsWith(SourceTrees.SERVER);
    }

    private void assertFinds(String expected, String planted, List<String> command, Predicate<Path> isChecked)
            throws IOException {
        Path faulty = folder.resolve("Faulty.java");
        Files.writeString(faulty, planted);
        // The plugin is registered only here. If it were registered on the class path, every compiler would look for
        // it, even before the plugin is compiled.
        Path services = Files.createDirectories(folder.resolve("META-INF").resolve("services"));
        Files.writeString(services.resolve(Plugin.class.getName()), SealedSwitch.class.getName());
        command.add(faulty.toString());
        SourceTrees.files().stream().filter(isChecked).forEach(file -> command.add(file.toString()));
        Process linter = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader reader = linter.inputReader()) {
            List<String> output = reader.readAllLines();
            String findings = output.stream()
                    .filter(line -> line.contains(": warning: ") || line.contains("error: "))
                    .map(line -> line.replace(faulty + ":", "") + "\n")
                    .collect(Collectors.joining());
            assertEquals(expected, findings, () -> String.join("\n", output));
            // A linter that crashed or was killed may have reported the planted faults without checking all files.
            assertEquals(0, linter.onExit().join().exitValue(), () -> String.join("\n", output));
        } finally {
            linter.destroyForcibly();
        }
    }

    /// Returns the command that runs the compiler with its checks and stops before writing classes.
    ///
    /// @param option an option for Error Prone
    private List<String> linter(String option) throws IOException {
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
                "-Xplugin:ErrorProne " + option + checksOff() + " -XepOpt:NullAway:OnlyNullMarked=true"));
        for (String name : EXPORTED) {
            String module = "jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED";
            command.add("-J--add-opens=" + module);
            command.add("-J--add-exports=" + module);
            command.add("--add-exports=" + module);
        }
        return command;
    }

    /// Returns the options that disable the checks for libraries that Murmur does not use.
    private static String checksOff() throws IOException {
        return Files.readAllLines(CHECKS_OFF).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .flatMap(Pattern.compile(" +")::splitAsStream)
                .map(check -> " -Xep:" + check + ":OFF")
                .collect(Collectors.joining());
    }
}
