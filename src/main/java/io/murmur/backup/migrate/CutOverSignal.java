package io.murmur.backup.migrate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Tells whether the user has asked for the cut-over: with an option, a line on standard input, or a file.
final class CutOverSignal {

    private static final int BLOCK_BYTES = 8 << 10;

    private final Path file;
    private final InputStream input;
    private boolean isGiven;

    CutOverSignal(ImportSettings.CutOverSettings settings, InputStream input) {
        this.file = Objects.requireNonNullElse(
                        settings.file(),
                        Path.of("murmur-cut-over-" + ProcessHandle.current().pid()))
                .toAbsolutePath();
        this.input = input;
        this.isGiven = settings.isImmediate();
    }

    /// Says how to give the signal. Earlier input does not count. It can even be a file of the JVM, if standard
    /// input was closed.
    String prompt() {
        readsLineEnd();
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
            for (int left = input.available(); left > 0; left -= BLOCK_BYTES) {
                found |= new String(input.readNBytes(Math.min(left, BLOCK_BYTES)), StandardCharsets.ISO_8859_1)
                        .contains("\n");
            }
            return found;
        } catch (IOException _) {
            return false;
        }
    }
}
