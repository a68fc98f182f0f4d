package io.murmur.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// An external program that is installed on the test machine, such as `redis-cli`.
public record InstalledTool(Path path) {

    /// The limit only ends a program that hangs, so it is far above what a busy machine needs.
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /// The exit code of a program, and what it wrote to standard output and to standard error.
    public record Result(int exitCode, String output, String errors) {}

    /// Finds a program on the `PATH`. The test is skipped if it is not there.
    public static InstalledTool find(String name) {
        return findAll(name).findFirst().orElseGet(() -> abort("needs " + name + ", which is not on the PATH"));
    }

    /// Returns all programs with this name, in the order of the `PATH`. As in a shell, a name with a slash is a path.
    public static Stream<InstalledTool> findAll(String name) {
        String directories = name.contains("/") ? "" : System.getenv().getOrDefault("PATH", "");
        return Stream.of(directories.split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .map(InstalledTool::new);
    }

    /// Runs the program, which must succeed. Returns its standard output and standard error together.
    public String run(String... arguments) throws IOException {
        Result result = execute(List.of(arguments), builder -> builder.redirectErrorStream(true));
        assertEquals(0, result.exitCode(), () -> path + " " + List.of(arguments) + " failed: " + result.output());
        return result.output();
    }

    /// Runs the program, which may fail.
    ///
    /// @param setup changes the environment, the working directory or the input, which is empty by default
    public Result execute(List<String> arguments, Consumer<ProcessBuilder> setup) throws IOException {
        return execute(arguments, LIMIT, setup);
    }

    public Result execute(List<String> arguments, Duration limit, Consumer<ProcessBuilder> setup) throws IOException {
        Path output = Files.createTempFile("tool", ".out");
        Path errors = Files.createTempFile("tool", ".err");
        try {
            ProcessBuilder builder = new ProcessBuilder(path.toString());
            builder.command().addAll(arguments);
            setup.accept(builder.redirectOutput(output.toFile()).redirectError(errors.toFile()));
            Process process = builder.start();
            boolean hasEnded = endsInTime(process, limit);
            Result result = new Result(process.exitValue(), textOf(output), textOf(errors));
            assertTrue(hasEnded, () -> builder.command() + " was killed after " + limit.toSeconds() + " s: " + result);
            return result;
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    private static boolean endsInTime(Process process, Duration limit) throws IOException {
        try {
            process.getOutputStream().close();
            return process.waitFor(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for a program", e);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    /// Unlike `Files.readString`, this accepts bytes that are not UTF-8.
    private static String textOf(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
