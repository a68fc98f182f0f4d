package io.murmur.node.configuration;

/// Derives the numbers of threads and actors from the number of cores. With up to two cores, the values of
/// `reference.conf` apply. Pekko sizes its dispatchers by the cores itself (see `pekko.conf`).
final class ThreadDefaults {

    /// Each thread has its own buffers, so only one core counts for this much of the node's memory.
    private static final long MEMORY_BYTES_PER_CORE = 64L << 20;

    /// One thread executes all commands of Raft and Paxos, so more socket threads would only wait for it.
    private static final int SOCKET_THREADS_MAX = 8;

    /// One thread writes the batches of all lanes. More lanes and coordinators would only make the batches smaller.
    private static final int LANES_MAX = 4;

    private static final int READERS_MAX = 16;

    private ThreadDefaults() {}

    static void fill(DerivedValues values, int cores, long memoryBytes) {
        int usedCores = (int) Math.min(cores, memoryBytes / MEMORY_BYTES_PER_CORE);
        String cause = usedCores < cores ? "the " + cores + " cores and the memory" : "the " + cores + " cores";
        values.raiseCount("redis.threads", Math.min(usedCores / 2, SOCKET_THREADS_MAX), cause);
        values.raiseCount("storage.lanes", Math.min(usedCores / 2, LANES_MAX), cause);
        values.raiseCount("coordinator.count", Math.min(usedCores / 2, LANES_MAX), cause);
        values.raiseCount("replica.readers", Math.min(usedCores, READERS_MAX), cause);
    }
}
