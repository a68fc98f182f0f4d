package io.murmur.storage.rocks;

import java.util.concurrent.atomic.LongAdder;

/// Counts the commits to RocksDB and the records of the Raft log since the data directory was opened. Thread-safe.
public final class StorageCounters {

    private final LongAdder commits = new LongAdder();
    private final LongAdder requests = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder syncs = new LongAdder();
    private final LongAdder nanos = new LongAdder();

    public void recordCommit(int requestCount, long byteCount, boolean synced, long durationNanos) {
        commits.increment();
        requests.add(requestCount);
        bytes.add(byteCount);
        nanos.add(durationNanos);
        if (synced) {
            syncs.increment();
        }
    }

    /// Returns the number of writes. `requests` divided by this number is the average size of a group commit.
    public long commits() {
        return commits.sum();
    }

    public long requests() {
        return requests.sum();
    }

    public long bytes() {
        return bytes.sum();
    }

    public long syncs() {
        return syncs.sum();
    }

    /// Returns the total time spent in writes, including syncs.
    public long commitNanos() {
        return nanos.sum();
    }
}
