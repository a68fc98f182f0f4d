package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.testing.InstalledTool;
import io.murmur.testing.InstalledTool.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Runs `bin/murmur` and other programs, with the JVM options for short-lived processes.
final class Tools {

    static final Path MURMUR = Path.of("bin/murmur").toAbsolutePath();

    private Tools() {}

    /// Returns the program `name`. The test is skipped if it is not installed.
    static Path installed(String name) {
        return InstalledTool.find(name).path();
    }

    /// Runs a program, which must succeed, and returns its output.
    static String output(Path tool, String... arguments) throws IOException {
        Result ended = run(60, tool, arguments);
        assertTrue(ended.exitCode() == 0, () -> tool + " " + List.of(arguments) + " failed: " + ended.output());
        return ended.output();
    }

    /// Runs a program, which must exit within `seconds`. The output includes standard error.
    static Result run(long seconds, Path tool, String... arguments) throws IOException {
        return new InstalledTool(tool)
                .execute(
                        List.of(arguments),
                        Duration.ofSeconds(seconds),
                        builder ->
                                builder.redirectErrorStream(true).environment().putAll(MurmurFleet.SHORT_LIVED));
    }

    /// Returns the output that a process has written to a file so far.
    static String read(Path log) {
        return assertDoesNotThrow(() -> new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
    }
}
