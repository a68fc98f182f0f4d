package io.murmur.backup.migrate;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Detects the user's request for the cut-over, at which the cluster takes over from Redis. The user can request it
/// with an option, with a line on standard input, or by creating a file.
final class CutOverSignal {

    private static final int BLOCK_BYTES = 8 << 10;

    private final Path file;
    private final InputStream input;
    private boolean isRequested;

    CutOverSignal(ImportSettings.CutOverSettings settings, InputStream input) {
        this.file = Objects.requireNonNullElse(
                        settings.file(),
                        Path.of("murmur-cut-over-" + ProcessHandle.current().pid()))
                .toAbsolutePath();
        this.input = input;
        this.isRequested = settings.isImmediate();
    }

    /// Returns the instructions for requesting the cut-over, or an empty string if it is already requested.
    ///
    /// Also discards any earlier input. Such input need not come from the user: if standard input was closed, its
    /// descriptor can refer to a file that the JVM has opened.
    String prompt() {
        consumeLineBreak();
        return isRequested ? "" : " To cut over, press Enter or create the file " + file;
    }

    boolean isRequested() {
        // Remember the request, because a line break can be read only once.
        isRequested = isRequested || consumeLineBreak() || Files.exists(file);
        return isRequested;
    }

    /// Consumes the available input, and returns whether it contains a line break. This method must not block,
    /// because the shell stops a background job that waits for terminal input.
    private boolean consumeLineBreak() {
        try {
            boolean hasLineBreak = false;
            for (int remaining = input.available(); remaining > 0; remaining -= BLOCK_BYTES) {
                hasLineBreak |= new String(
                                input.readNBytes(Math.min(remaining, BLOCK_BYTES)), StandardCharsets.ISO_8859_1)
                        .contains("\n");
            }
            return hasLineBreak;
        } catch (IOException _) {
            return false;
        }
    }
}
