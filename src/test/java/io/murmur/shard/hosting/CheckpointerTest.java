package io.murmur.shard.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Replies;
import io.murmur.shard.ThreeShards;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckpointerTest {

    private static final int SEGMENTS_WRITTEN = 20;
    private static final int SEGMENTS_MAX = 10;

    /// One row that changes all the time does not fill the write buffer.
    @Test
    void boundsTheLogThatAStartReplays(@TempDir Path folder) throws IOException {
        try (ThreeShards shards = new ThreeShards(folder)) {
            shards.bufferBytes = 128 << 20;
            shards.restartAll(3_600_000);
            String value = "v".repeat(1 << 17);

            for (int i = 0; i < 8 * SEGMENTS_WRITTEN; i++) {
                assertEquals(
                        Replies.OK, shards.ask(0, 0, 1, "SET", "hot", value).join());
            }

            long segments = shards.segments(0);
            assertTrue(segments <= SEGMENTS_MAX, segments + " segments");
            assertEquals(List.of(), shards.failures);
        }
    }

    /// A flush begins after 64 KiB of log, and the test writes nearly twice as much while that flush is held.
    @Test
    void keepsServingDuringALongFlush(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            assertEquals(Replies.OK, shards.ask(0, 0, 1, "SET", "hot", "v").join());
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            shards.holdBackground(0, released);
            try {
                for (int i = 0; i < 170; i++) {
                    String value = String.valueOf(i % 10).repeat(1_000);
                    assertEquals(
                            Replies.OK, shards.ask(0, 0, 1, "SET", "hot", value).join());
                }
            } finally {
                released.complete(true);
            }
            assertEquals(List.of(), shards.failures);
        }
    }
}
