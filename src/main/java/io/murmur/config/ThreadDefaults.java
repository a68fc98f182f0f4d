package io.murmur.config;

import org.jspecify.annotations.Nullable;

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

    /// Each coordinator has its own limits, and their defaults are meant for this much heap. Dividing the defaults
    /// would reject reads sooner, because all requests for a key go to one coordinator.
    private static final long HEAP_BYTES_PER_COORDINATOR = 192L << 20;

    private static final String COORDINATORS = "coordinator.count";
    private static final String READ_BYTES = "coordinator.read-bytes-max";

    private ThreadDefaults() {}

    /// @param memory what follows from `murmur.node.memory`, or null if that is not set
    static void fill(DerivedValues values, int cores, @Nullable MemoryPlan memory) {
        long memoryBytes = memory == null ? MemoryDefaults.MEMORY_BYTES_MIN : memory.memoryBytes();
        int usedCores = (int) Math.min(cores, memoryBytes / MEMORY_BYTES_PER_CORE);
        String cause = usedCores < cores ? "the " + cores + " cores and the memory" : "the " + cores + " cores";
        values.raiseCount("redis.threads", Math.min(usedCores / 2, SOCKET_THREADS_MAX), cause);
        values.raiseCount("storage.lanes", Math.min(usedCores / 2, LANES_MAX), cause);
        values.raiseCount("replica.readers", Math.min(usedCores, READERS_MAX), cause);
        if (memory != null && !values.isChosen(COORDINATORS)) {
            fillCoordinators(values, Math.clamp(usedCores / 2, 1, LANES_MAX), memory.heapBytes());
        }
    }

    private static void fillCoordinators(DerivedValues values, int countMax, long heapBytes) {
        // More coordinators would multiply a limit that the operator has chosen for one.
        boolean hasChosenLimit = values.isChosen(READ_BYTES) || values.isChosen("coordinator.in-flight-max");
        int count = hasChosenLimit ? 1 : Math.clamp(heapBytes / HEAP_BYTES_PER_COORDINATOR, 1, countMax);
        values.raiseCount(COORDINATORS, count, "the cores and " + MemoryPlan.KEY);
        values.raiseSize(READ_BYTES, heapBytes / 5 / count, MemoryPlan.KEY);
    }
}
