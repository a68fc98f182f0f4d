package io.murmur.backup.export;

import io.murmur.backup.load.ProgressLine;
import io.murmur.tool.Pause;
import io.murmur.encoding.rdb.DumpedKey;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Limits how fast keys are read, and shows the progress. Not thread-safe.
public final class Pace {

    private static final double MEBI = 1 << 20;

    /// What a key costs the cluster beside its bytes.
    private static final int KEY_OVERHEAD_BYTES = 100;

    /// After a slow stretch, reading does not exceed the limit for longer than this.
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// The pause after a huge key is spread over the following pages, so that the cut does not expire.
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private final double nanosPerByte;
    private final ProgressLine progress;
    private long dueNanos = System.nanoTime();
    private long keys;
    private long bytes;

    /// @param mebibytesPerSecond 0 for no limit
    public Pace(double mebibytesPerSecond, ProgressLine progress) {
        this.nanosPerByte = mebibytesPerSecond == 0 ? 0 : 1e9 / (mebibytesPerSecond * MEBI);
        this.progress = progress;
    }

    void count(DumpedKey key) {
        keys++;
        charge(key);
    }

    /// Counts only the size, as for a fence.
    void charge(DumpedKey key) {
        long size = (long) key.key().length() + key.payload().length();
        bytes += size;
        dueNanos += (long) ((size + KEY_OVERHEAD_BYTES) * nanosPerByte);
    }

    /// Waits until the next page may be read.
    ///
    /// @param hash how far the part has been read
    void beforePage(String namespace, int part, int parts, long hash) throws InterruptedException {
        double share = (part + (hash >>> 1) * 0x1p-63) / parts;
        progress.show(() -> String.format(
                Locale.ROOT,
                "Reading namespace %s: %.0f %%. So far %,d keys, %.1f MiB",
                namespace,
                100 * share,
                keys,
                bytes / MEBI));
        long aheadNanos = dueNanos - System.nanoTime();
        if (aheadNanos > 0) {
            Pause.millis(Math.min(PAUSE_MILLIS_MAX, TimeUnit.NANOSECONDS.toMillis(aheadNanos)));
        } else if (aheadNanos < -BURST_NANOS) {
            dueNanos -= aheadNanos + BURST_NANOS;
        }
    }
}
