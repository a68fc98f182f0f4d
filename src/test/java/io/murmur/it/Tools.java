package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs programs with a time limit.
final class Tools {

    static final Path MURMUR = Path.of("bin/murmur").toAbsolutePath();

    /// The exit code and the output of a program.
    record Ended(int exitCode, String output) {}

    private Tools() {}

    /// Returns the program `name`. The test is skipped if it is not installed.
    static Path installed(String name) {
        Path tool = Path.of("/usr/bin", name);
        assumeTrue(Files.isExecutable(tool), name + " is not installed");
        return tool;
    }

    /// Runs a program, which must succeed, and returns its output.
    static String output(Path tool, String... arguments) throws IOException, InterruptedException {
        Ended ended = run(60, tool, arguments);
        assertTrue(ended.exitCode() == 0, () -> tool + " " + List.of(arguments) + " failed: " + ended.output());
        return ended.output();
    }

    /// Runs a program until it exits. The program must exit within `seconds`.
    static Ended run(long seconds, Path tool, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(tool.toString()));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile("tool", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(MurmurFleet.SHORT_LIVED);
        Process process = builder.start();
        try {
            boolean inTime = process.waitFor(seconds, TimeUnit.SECONDS);
            String text = Files.readString(output, StandardCharsets.ISO_8859_1);
            assertTrue(inTime, () -> command + " did not end: " + text);
            return new Ended(process.exitValue(), text);
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }

    /// Returns the output that a process has written to a file so far.
    static String read(Path log) {
        return assertDoesNotThrow(() -> new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
    }
}
