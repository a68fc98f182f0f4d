package io.murmur.backup.load;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ProgressLineTest {

    private final StringWriter pipe = new StringWriter();
    private final ProgressLine progress = new ProgressLine(new PrintWriter(pipe), false, Duration.ZERO);

    @Test
    void printsLinesWhileTheCommandOnlyWaits() {
        AtomicInteger loaded = new AtomicInteger();
        try (var _ = progress.showDuring(() -> "Loaded " + loaded.getAndIncrement())) {
            await("a second line", () -> pipe.toString().startsWith("Loaded 0\nLoaded 1\n"));
        }
        assertEquals(loaded.get(), pipe.toString().lines().count());
    }

    /// A loader prints skipped keys while it holds the lock of the counts that the text reads.
    @Test
    void computesTheTextWithoutItsLock() {
        progress.show(() -> {
            assertFalse(Thread.holdsLock(progress));
            return "Loaded";
        });
        assertEquals("Loaded\n", pipe.toString());
    }
}
