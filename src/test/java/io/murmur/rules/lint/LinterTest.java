package io.murmur.rules.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.util.Plugin;
import io.murmur.rules.tree.RecentFiles;
import io.murmur.rules.tree.SourceTrees;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Checks that the linter (Error Prone) finds nothing in the [RecentFiles], and that the null checks (NullAway) find
/// nothing in the server, the client and the examples. A changed annotation affects other files, so null checks also
/// cover the files that mention a recent one.
///
/// One process lints each file once, beside the other tests. The checks take several times as long as compiling. As a
/// part of each compilation, they would leave the other cores idle and delay every run of a single test.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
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

    private static final String NULL_FAULT = "25: warning: [NullAway] dereferenced expression 'text' is @Nullable\n";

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

    private static final String NULL_FAULT_17 = "5: warning: [NullAway] dereferenced expression 'text' is @Nullable\n";

    private static final List<String> EXPORTED =
            List.of("api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util");

    private static final Path CHECKS_OFF = Path.of("src", "test", "resources", "linter-checks-off.txt");

    @TempDir
    private static Path folder;

    @BeforeAll
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    static void lint() throws IOException, InterruptedException {
        // The plugin is registered only here. If it were registered on the class path, every compiler would look for
        // it, even before the plugin is compiled.
        Path services = Files.createDirectories(folder.resolve("META-INF").resolve("services"));
        Files.writeString(services.resolve(Plugin.class.getName()), SealedSwitch.class.getName());

        // The client is linted as Java 17, so that the linter does not ask for newer syntax.
        List<String> asJava17 = options("-Xep:NullAway:WARN");
        asJava17.addAll(List.of("--source", "17", "-Xlint:-options"));
        List<String> command = java();
        Predicate<Path> isRecent = RecentFiles.ofTier();
        command.add(prepare("server", FAULTY, options("-Xep:NullAway:WARN"), isRecent.and(LinterTest::isOfServer)));
        command.add(prepare(
                "older",
                FAULTY,
                options("-XepDisableAllChecks -Xep:NullAway:WARN"),
                RecentFiles.mentioning(
                        isRecent,
                        SourceTrees.files().stream()
                                .filter(LinterTest::isOfServer)
                                .toList())));
        command.add(prepare("client", FAULTY_17, asJava17, file -> !isOfServer(file) && !SourceTrees.isTest(file)));
        command.add(prepare("tests", FAULTY, options("-Xep:NullAway:OFF"), isRecent.and(SourceTrees::isTest)));

        Path log = folder.resolve("java.log");
        Process linter = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertEquals(0, linter.waitFor(), Files.readString(log));
        } finally {
            linter.destroyForcibly();
        }
    }

    @Test
    void findsOnlyPlantedFaultsInServer() throws IOException {
        assertFinds(SWITCH_FAULTS + NULL_FAULT + SPLIT_FAULT, "server");
        assertFinds(SWITCH_FAULTS + NULL_FAULT, "older");
    }

    @Test
    void findsOnlyPlantedFaultsInClientAndExamples() throws IOException {
        assertFinds(NULL_FAULT_17, "client");
    }

    @Test
    void findsOnlyPlantedFaultsInTests() throws IOException {
        assertFinds(SWITCH_FAULTS + SPLIT_FAULT, "tests");
    }

    private static boolean isOfServer(Path file) {
        return file.startsWith(SourceTrees.SERVER);
    }

    private static void assertFinds(String expected, String name) throws IOException {
        Path directory = folder.resolve(name);
        List<String> output = Files.readAllLines(directory.resolve(Compilations.OUTPUT));
        String findings = output.stream()
                .filter(line -> line.contains(": warning: ") || line.contains("error: "))
                .map(line -> line.replace(directory.resolve("Faulty.java") + ":", "") + "\n")
                .sorted()
                .collect(Collectors.joining());
        assertEquals(expected, findings, () -> String.join("\n", output));
        // A linter that crashed may have reported the planted faults without checking all files.
        assertEquals("exit code 0", output.getLast(), () -> String.join("\n", output));
    }

    /// Creates and returns the directory of one of the [Compilations].
    private static String prepare(String name, String planted, List<String> options, Predicate<Path> isChecked)
            throws IOException {
        Path directory = Files.createDirectory(folder.resolve(name));
        List<String> arguments = new ArrayList<>(options);
        arguments.add(
                Files.writeString(directory.resolve("Faulty.java"), planted).toString());
        SourceTrees.files().stream().filter(isChecked).forEach(file -> arguments.add(file.toString()));
        Files.write(directory.resolve(Compilations.ARGUMENTS), arguments);
        return directory.toString();
    }

    /// Returns the command that starts [Compilations]. It has the flags `jvm.quick` of `pom.xml`.
    private static List<String> java() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseParallelGC",
                "-Xms2g",
                "-Xmx2g",
                "-XX:MetaspaceSize=512m",
                "-XX:ReservedCodeCacheSize=256m",
                "-XX:SweeperThreshold=50",
                "-Duser.language=en"));
        // The optimizing compiler (C2) pays off only if all files are linted.
        command.add("-XX:TieredStopAtLevel=" + Tier.choose(1, 4));
        Pattern.compile("\\S+")
                .matcher(System.getProperty("jvm.quick", ""))
                .results()
                .forEach(flag -> command.add(flag.group()));
        EXPORTED.forEach(name -> command.add("--add-opens=jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Compilations.class.getName()));
        return command;
    }

    /// Returns the options that run the compiler with its checks and stop it before it writes classes.
    ///
    /// @param option an option for Error Prone
    private static List<String> options(String option) throws IOException {
        return new ArrayList<>(List.of(
                "-proc:none",
                "-implicit:none",
                "--class-path",
                System.getProperty("java.class.path"),
                "--processor-path",
                folder.toString(),
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "--should-stop=ifNoError=FLOW",
                "-Xmaxwarns",
                "1000",
                "-Xplugin:SealedSwitch",
                "-Xplugin:ErrorProne " + option + checksOff() + " -XepOpt:NullAway:OnlyNullMarked=true"));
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
