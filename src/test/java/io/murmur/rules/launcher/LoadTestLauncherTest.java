package io.murmur.rules.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Scripts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `load-tests/run`, which lists the load tests and starts one by its name. No real load test is started.
final class LoadTestLauncherTest {

    private static final Path LAUNCHER = Path.of("load-tests/run").toAbsolutePath();

    @TempDir
    private Path workingDirectory = Path.of("");

    private record Result(int exit, String output) {}

    @Test
    void listsEveryScriptOnceWithADescription() throws Exception {
        Result listing = run(LAUNCHER);
        assertEquals(0, listing.exit());
        assertEquals(listing, run(LAUNCHER, "--help"));
        for (Path script : scripts()) {
            Pattern line = Pattern.compile("(?m)^  " + script.getFileName() + " +[A-Z].*\\.$");
            assertEquals(
                    1,
                    line.matcher(listing.output()).results().count(),
                    script + " needs a unique name, and a complete sentence as the comment in its second line");
            assertTrue(Files.isExecutable(script), script + " is not executable");
        }
    }

    @Test
    void rejectsAnUnknownName() throws Exception {
        Result result = run(LAUNCHER, "clients.d");
        assertEquals(2, result.exit());
        assertTrue(result.output().contains("no load test named 'clients.d'"), result.output());
    }

    @Test
    void passesOnArgumentsWorkingDirectoryAndExitCode(@TempDir Path temporary) throws Exception {
        Path drills = Files.createDirectories(temporary.resolve("load tests/drills"));
        Path launcher = Scripts.write(drills.resolveSibling("run"), Files.readString(LAUNCHER));
        Scripts.write(drills.resolve("example"), """
            #!/bin/sh
            printf '[%s]' "$(pwd -P)" "$@"
            exit 7
            """);
        assertEquals(
                new Result(7, "[" + workingDirectory.toRealPath() + "][two words][--help]"),
                run(launcher, "example", "two words", "--help"));
    }

    @Test
    void startsPartsAndPrintsHelpWithoutRunningTheScript(@TempDir Path temporary) throws Exception {
        Path parts = Files.createDirectories(temporary.resolve("checks/example.parts"));
        Path launcher = Scripts.write(temporary.resolve("run"), Files.readString(LAUNCHER));
        Scripts.write(parts.resolveSibling("example"), "#!/bin/sh\n# Whole.\n#\n# Method.\nexit 7\n");
        Scripts.write(parts.resolve("one"), "#!/bin/sh\n# Part.\n# Options: --help\necho got \"$@\"\n");
        assertEquals(new Result(0, "got x\n"), run(launcher, "example", "one", "x"));
        assertEquals(new Result(0, "Part.\n\ngot --help\n"), run(launcher, "example", "one", "--help"));
        assertEquals(new Result(7, ""), run(launcher, "example", "other"));
        Result help = run(launcher, "example", "--help");
        assertEquals(0, help.exit());
        assertTrue(help.output().matches("(?s)Whole.\n\nMethod.\n.*  one +Part.\n"), help.output());
    }

    private static List<Path> scripts() throws IOException {
        List<Path> scripts = new ArrayList<>();
        for (String kind : List.of("benchmarks", "drills", "checks")) {
            try (Stream<Path> files = Files.list(LAUNCHER.resolveSibling(kind))) {
                files.filter(Files::isRegularFile).forEach(scripts::add);
            }
        }
        assertFalse(scripts.isEmpty());
        return scripts;
    }

    private Result run(Path launcher, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
