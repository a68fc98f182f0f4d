package io.murmur.cli.migrate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Tells whether the user has asked for the cut-over: with an option, a line on standard input, or a file.
final class CutOverSignal {

    private final Path file;
    private final InputStream input;
    private final boolean isTerminal;
    private boolean isGiven;

    CutOverSignal(ImportOptions options, InputStream input, boolean isTerminal) {
        this.file = Objects.requireNonNullElse(
                        options.cutOverFile,
                        Path.of("murmur-cut-over-" + ProcessHandle.current().pid()))
                .toAbsolutePath();
        this.input = input;
        this.isTerminal = isTerminal;
        this.isGiven = options.cutsOverAtOnce;
    }

    /// Says how to give the signal. Keys that were pressed earlier do not count.
    String prompt() {
        if (isTerminal) {
            readsLineEnd();
        }
        return isGiven ? "" : " To cut over, press Enter or create the file " + file;
    }

    boolean isGiven() {
        isGiven = isGiven || readsLineEnd() || Files.exists(file);
        return isGiven;
    }

    /// Reads only what is there, because a background job that waits for its terminal is stopped.
    private boolean readsLineEnd() {
        try {
            boolean found = false;
            for (byte next : input.readNBytes(input.available())) {
                found |= next == '\n';
            }
            return found;
        } catch (IOException _) {
            return false;
        }
    }
}
