package io.murmur.cli.process;

import java.io.IOException;
import java.io.InputStream;

/// The operations that a command performs on its own process. Tests replace them with a fake. Thread-safe.
public interface ProcessControl {

    /// The implementation for the current JVM.
    ProcessControl OWN = new ProcessControl() {
        @Override
        public void onShutdown(Runnable action) {
            Runtime.getRuntime().addShutdownHook(new Thread(action, "murmur-shutdown"));
        }

        @Override
        public void exit(int code) {
            System.exit(code);
        }

        @Override
        public void halt(int code) {
            System.out.flush();
            System.err.flush();
            Runtime.getRuntime().halt(code);
        }

        @Override
        public void printError(String message) {
            System.err.println(message);
        }

        @Override
        public int readByte() throws IOException {
            InputStream in = System.in;
            return in.read();
        }
    };

    /// Registers `action` as a shutdown hook.
    void onShutdown(Runnable action);

    /// Exits the process normally, which runs the shutdown hooks.
    void exit(int code);

    /// Terminates the process immediately, even while shutdown hooks are running.
    void halt(int code);

    /// Writes a line to standard error.
    void printError(String message);

    /// Returns the next byte of standard input, or -1 at the end of the input.
    int readByte() throws IOException;
}
