package io.murmur.storage.rows;

/// Tracks the average time of single-row reads, to decide whether handing a read to another thread is worthwhile.
/// Reads are too fast for that while the operating system caches the files, and RocksDB cannot predict this.
///
/// May be used from any thread. An update that is lost in a race does no harm.
final class ReadLatency {

    /// The approximate cost of handing a read to another thread and back.
    private static final long HANDOVER_NANOS = 40_000;
    /// The cap on one sample.
    private static final long SAMPLE_NANOS_MAX = 1_000_000;
    /// The cap on a sample that follows a fast one. On a busy machine a few reads in a hundred are descheduled for
    /// milliseconds, and they must not make the disk look slow.
    private static final long LONE_SAMPLE_NANOS_MAX = 200_000;
    /// The approximate number of reads in the moving average.
    private static final int WINDOW_READS = 128;

    /// The moving average. A slow disk raises it above the limit within a few reads.
    private volatile long averageNanos;

    private volatile boolean wasLastSlow;

    /// Returns whether an average read costs less than handing it to another thread.
    boolean isLow() {
        return averageNanos < HANDOVER_NANOS;
    }

    void record(long nanos) {
        long previousNanos = averageNanos;
        long sampleNanos = Math.min(nanos, wasLastSlow ? SAMPLE_NANOS_MAX : LONE_SAMPLE_NANOS_MAX);
        wasLastSlow = nanos >= LONE_SAMPLE_NANOS_MAX;
        averageNanos = previousNanos + (sampleNanos - previousNanos) / WINDOW_READS;
    }
}
