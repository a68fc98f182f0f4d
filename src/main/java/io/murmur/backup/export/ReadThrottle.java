package io.murmur.backup.export;

import io.murmur.backup.load.ProgressLine;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.Pause;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Limits the rate at which a backup or an export reads keys, and displays the progress. Not thread-safe.
public final class ReadThrottle {

    private static final double BYTES_PER_MIB = 1 << 20;

    /// The number of bytes that is added to the size of each key, to account for the fixed cost of reading a key.
    private static final int KEY_OVERHEAD_BYTES = 100;

    /// The longest time for which reading may exceed the limit to catch up after a slow period.
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// The longest single pause. The delay for a huge key is spread over the following pages, so that the leaders
    /// do not release the consistent cut.
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private final double nanosPerByte;
    private final ProgressLine progress;
    /// The time at which the rate limit permits everything that was read so far.
    private long nextReadAllowedNanos = System.nanoTime();
    private long keysRead;
    private long bytesRead;
    private double fractionDone;

    /// @param mebibytesPerSecond the rate limit; 0 for no limit
    public ReadThrottle(double mebibytesPerSecond, ProgressLine progress) {
        this.nanosPerByte = mebibytesPerSecond == 0 ? 0 : 1e9 / (mebibytesPerSecond * BYTES_PER_MIB);
        this.progress = progress;
    }

    /// Counts a key, and charges its size against the rate limit.
    void countKey(DumpedKey key) {
        keysRead++;
        charge(key);
    }

    /// Charges the size of an entry against the rate limit without counting it as a key. Used for fences.
    void charge(DumpedKey key) {
        long size = (long) key.key().length() + key.payload().length();
        bytesRead += size;
        nextReadAllowedNanos += (long) ((size + KEY_OVERHEAD_BYTES) * nanosPerByte);
    }

    /// Updates the progress line, and waits until the rate limit allows the next page to be read.
    ///
    /// @param hash the key hash up to which the part has been read
    void beforePage(String namespace, int part, int partCount, long hash) throws InterruptedException {
        beforePage(namespace, (part + shareBefore(hash)) / partCount);
    }

    /// Returns the share of a part that precedes an unsigned key hash. Keys are read in hash order.
    static double shareBefore(long hash) {
        return (hash >>> 1) * 0x1p-63;
    }

    void beforePage(String namespace, double fraction) throws InterruptedException {
        fractionDone = fraction;
        progress.show(() -> String.format(
                Locale.ROOT,
                "Reading namespace %s: %.0f %%. So far %,d keys, %.1f MiB",
                namespace,
                100 * fractionDone,
                keysRead,
                bytesRead / BYTES_PER_MIB));
        long waitNanos = nextReadAllowedNanos - System.nanoTime();
        if (waitNanos > 0) {
            Pause.millis(Math.min(PAUSE_MILLIS_MAX, TimeUnit.NANOSECONDS.toMillis(waitNanos)));
        } else if (waitNanos < -BURST_NANOS) {
            // Reading is behind schedule. Limit the credit for catching up to BURST_NANOS.
            nextReadAllowedNanos -= waitNanos + BURST_NANOS;
        }
    }

    /// Returns the share of the namespace that precedes the page that is being read.
    public double fractionDone() {
        return fractionDone;
    }
}
