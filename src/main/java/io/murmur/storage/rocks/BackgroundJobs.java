package io.murmur.storage.rocks;

/// Decides how many flushes and compactions RocksDB may run at once.
public final class BackgroundJobs {

    private static final int JOBS_MIN = 2;
    private static final int JOBS_MAX = 8;

    /// Each job has its own buffers, so a database with a small cache gets few jobs.
    private static final long CACHE_BYTES_PER_JOB = 16L << 20;

    /// A database with a larger cache may run two compactions at once, even on few cores. With much data, one of them
    /// can take a minute, during which level 0 would fill up and stop the writes.
    private static final long SMALL_CACHE_BYTES_MAX = 64L << 20;

    private BackgroundJobs() {}

    /// Returns the number of jobs for a database on this machine, which is one per two cores.
    public static int forCache(long cacheBytes) {
        long jobs = Math.min(Runtime.getRuntime().availableProcessors() / 2, cacheBytes / CACHE_BYTES_PER_JOB);
        return Math.clamp(jobs, cacheBytes > SMALL_CACHE_BYTES_MAX ? JOBS_MIN + 1 : JOBS_MIN, JOBS_MAX);
    }
}
