package io.murmur.load.scene;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs short commands of the operating system.
public final class Commands {

    /// The result of a command.
    ///
    /// @param output the combined standard output and standard error
    public record Ended(int exit, String output) {}

    private Commands() {}

    /// Runs a command and waits for it to exit.
    ///
    /// @throws IOException if the command does not exist
    public static Ended run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.onExit().join().exitValue(), output.strip());
    }

    /// Runs a command that must succeed.
    ///
    /// @throws IOException if the command fails. The message contains its output
    public static void succeed(List<String> command) throws IOException {
        Ended ended = run(command);
        if (ended.exit() != 0) {
            throw new IOException(String.join(" ", command) + " ended with " + ended.exit() + ": " + ended.output());
        }
    }

    /// Runs a command that must succeed, and whose words are separated by spaces.
    public static void succeed(String command) throws IOException {
        succeed(List.of(command.split(" ", -1)));
    }
}
