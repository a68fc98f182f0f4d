package io.murmur.load.scene;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs short commands of the operating system.
public final class Commands {

    /// The result of a command.
    ///
    /// @param output of both streams
    public record Ended(int exit, String output) {}

    private Commands() {}

    /// Runs a command and waits for its end.
    ///
    /// @throws IOException if there is no such command
    public static Ended run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.onExit().join().exitValue(), output.strip());
    }

    /// Runs a command that must succeed.
    ///
    /// @throws IOException with its output, if it fails
    public static void succeed(List<String> command) throws IOException {
        Ended ended = run(command);
        if (ended.exit() != 0) {
            throw new IOException(String.join(" ", command) + " ended with " + ended.exit() + ": " + ended.output());
        }
    }

    /// Runs a command whose words are divided by spaces.
    public static void succeed(String command) throws IOException {
        succeed(List.of(command.split(" ", -1)));
    }
}
