package io.murmur.backup.migrate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Tests that the cut-over does not begin by accident. This matters because the cut-over stops writes to Redis.
final class CutOverSignalTest {

    @Test
    void ignoresInputTypedBeforeThePrompt() throws IOException {
        try (PipedOutputStream keyboard = new PipedOutputStream();
                PipedInputStream input = new PipedInputStream(keyboard, 1 << 16)) {
            CutOverSignal signal = new CutOverSignal(new ImportSettings.CutOverSettings(false, null, false), input);
            keyboard.write("early\n".repeat(5_000).getBytes(StandardCharsets.UTF_8));
            assertTrue(signal.prompt().contains("press Enter"));
            assertFalse(signal.isRequested());
            keyboard.write('\n');
            assertTrue(signal.isRequested());
        }
    }
}
