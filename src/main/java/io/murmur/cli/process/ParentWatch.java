package io.murmur.cli.process;

import io.murmur.tool.ExitCode;
import java.io.IOException;

/// Stops this process when its parent process exits, even if the parent is killed. It detects the exit by reaching
/// the end of standard input, which is a pipe from the parent.
public final class ParentWatch {

    private ParentWatch() {}

    /// Starts a daemon thread that watches the parent.
    public static void start(ProcessControl process) {
        Thread.ofPlatform().name("murmur-parent-watch").daemon(true).start(() -> watch(process));
    }

    private static void watch(ProcessControl process) {
        try {
            int nextByte = process.readByte();
            while (nextByte >= 0) {
                // Ignore the input.
                nextByte = process.readByte();
            }
        } catch (IOException failure) {
            process.printError("murmur: standard input is gone: " + failure.getMessage());
        }
        process.exit(ExitCode.OK);
    }
}
