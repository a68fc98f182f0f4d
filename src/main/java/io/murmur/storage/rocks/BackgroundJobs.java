package io.murmur.storage.rocks;

import org.rocksdb.Env;
import org.rocksdb.Priority;

/// Decides how many flushes and compactions RocksDB may run at once, and how they write.
public final class BackgroundJobs {

    /// A table file goes to the disk in pieces of this size. Otherwise its sync would delay those of the log.
    public static final long WRITE_BACK_BYTES = 2 << 20;

    private static final int JOBS_MIN = 2;
    private static final int JOBS_MAX = 8;

    /// Each job has its own buffers, so a database with a small cache gets few jobs.
    private static final long CACHE_BYTES_PER_JOB = 16L << 20;

    /// A database with a larger cache may run two compactions at once, even on few cores. With much data, one of them
    /// can take a minute, during which level 0 would fill up and stop the writes.
    private static final long SMALL_CACHE_BYTES_MAX = 64L << 20;

    /// A node has one database for the leaderless namespaces, and one for the others.
    private static final int DATABASES = 2;

    private BackgroundJobs() {}

    /// Returns the number of jobs for a database, after adding the threads for them. The native library must be loaded.
    ///
    /// The databases of a process share RocksDB's thread pools, which RocksDB sizes for only one of them. A long
    /// compaction in one database would then keep the other from compacting, until its writes stall.
    public static int reserve(long cacheBytes) {
        int jobs = forCache(cacheBytes);
        // RocksDB divides the jobs of a database in the same way.
        int flushes = Math.max(1, jobs / 4);
        Env.getDefault().incBackgroundThreadsIfNeeded(DATABASES * flushes, Priority.HIGH);
        // The replicas of a key range compact at the same time, so a quorum does not hide the delay from clients.
        LowPriority.run(
                () -> Env.getDefault().incBackgroundThreadsIfNeeded(DATABASES * (jobs - flushes), Priority.LOW));
        return jobs;
    }

    /// Returns the number of jobs for a database on this machine, which is one per two cores.
    static int forCache(long cacheBytes) {
        long jobs = Math.min(Runtime.getRuntime().availableProcessors() / 2, cacheBytes / CACHE_BYTES_PER_JOB);
        return Math.clamp(jobs, cacheBytes > SMALL_CACHE_BYTES_MAX ? JOBS_MIN + 1 : JOBS_MIN, JOBS_MAX);
    }
}
