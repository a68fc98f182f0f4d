package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.murmur.storage.rocks.StorageSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Divides `murmur.node.memory` among the heap, the caches and the limits. `src/docs/operate/sizing.md` has a table of
/// the results.
///
/// The defaults of `reference.conf` are the plan for the minimum of 512 MiB. Further memory is given out in this
/// order:
///
/// 1. The heap grows quickly until it allows the largest default value. Then it grows slowly, because the data is
///    outside the heap. Network buffers and the collector's tables take a third of that growth in addition.
/// 2. A sixth stays unassigned, for the fragmentation of native memory and for the kernel's page cache.
/// 3. The caches and write buffers get the rest, shared by the kinds of protocols that the namespaces use.
///
/// A size that the operator has chosen is kept, and the caches get what it leaves.
final class MemoryDefaults {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    static final long MEMORY_BYTES_MIN = 512 * MIB;
    private static final long MEMORY_BYTES_MAX = 1024 * GIB;

    /// The memory for code, threads, and the default network and write buffers.
    private static final long FIXED_BYTES = 192 * MIB;

    private static final long HEAP_BYTES_MIN = 192 * MIB;
    private static final long HEAP_BYTES_MAX = 8 * GIB;
    /// The memory from which the heap grows slowly.
    private static final long SLOW_GROWTH_FROM_BYTES = 2 * GIB;

    /// A full collection of a larger heap could stop the serial collector for longer than an election timeout.
    private static final long SERIAL_HEAP_BYTES_MAX = 2 * GIB;

    private static final long CACHE_BYTES_MIN = 64 * MIB;
    private static final long WRITE_BUFFER_BYTES_MIN = 32 * MIB;

    /// A larger write buffer would never fill, because the shard flushes it early to keep a restart short.
    private static final long WRITE_BUFFER_BYTES_MAX = 64 * MIB;

    /// The most by which a larger cache of rows enlarges the batch of a checkpoint and its copy in the write buffer.
    private static final long CHECKPOINT_BYTES_MAX = 96 * MIB;

    private static final long MEMTABLE_BYTES_MAX = 256 * MIB;
    private static final long REPLY_BYTES_MAX = 512 * MIB;

    private static final String MEMORY = "node.memory";
    private static final String STORAGE_CACHE = "storage.cache";
    private static final String MEMTABLES = "storage.memtables";
    private static final String CONSENSUS_CACHE = "consensus.cache";
    private static final String WRITE_BUFFER = "consensus.write-buffer";
    private static final String TOTAL_BYTES = "redis.total-bytes-max";
    private static final String REPLY_BYTES = "redis.pipeline.bytes-hard";
    private static final List<String> OFF_HEAP_KEYS = List.of(STORAGE_CACHE, MEMTABLES, CONSENSUS_CACHE, WRITE_BUFFER);
    private static final List<String> HEAP_KEYS = List.of(
            TOTAL_BYTES,
            REPLY_BYTES,
            "redis.tracking-bytes-max",
            "redis.pubsub.subscription-bytes-max",
            "commands.script-bytes-max",
            "eviction.uses-bytes-max",
            "coordinator.read-bytes-max",
            "transfer.outgoing.bytes-max",
            "transfer.incoming.bytes-max");

    private final DerivedValues values;
    private final JvmChoices choices;
    private final long memoryBytes;
    private final long heapBytes;
    private final boolean hasLeaderless;
    private final boolean hasConsensus;

    private MemoryDefaults(DerivedValues values, JvmChoices choices, long memoryBytes) {
        this.values = values;
        this.choices = choices;
        this.memoryBytes = memoryBytes;
        this.heapBytes = heapBytes(choices, memoryBytes);
        List<String> protocols = protocolsOf(values.config());
        this.hasLeaderless = protocols.contains("active") || protocols.contains("passive");
        this.hasConsensus = protocols.contains("raft") || protocols.contains("paxos");
    }

    /// Fills in the values that follow `murmur.node.memory`. Returns null if that is not set or is invalid.
    static @Nullable MemoryPlan fill(
            DerivedValues values, Map<String, String> environment, MachineSize machine, Problems problems) {
        if (!values.isChosen(MEMORY)) {
            return null;
        }
        ConfigValue setting = values.config().getValue(MemoryPlan.KEY);
        long configuredBytes = values.size(MEMORY);
        if (configuredBytes < MEMORY_BYTES_MIN || configuredBytes > MEMORY_BYTES_MAX) {
            problems.add(MemoryPlan.KEY, setting, allowedValues(values.config()));
            return null;
        }
        List<String> warnings = new ArrayList<>();
        // The kernel keeps a part of a machine's nominal memory, so a small difference is normal.
        if (machine.memoryBytes() < configuredBytes / 8 * 7) {
            warnings.add(MemoryPlan.KEY + " is " + Sizes.text(configuredBytes) + " ("
                    + setting.origin().description() + "), but this machine or container has only "
                    + Sizes.text(machine.memoryBytes())
                    + (machine.memoryBytes() < MEMORY_BYTES_MIN
                            ? ", which is less than a node needs. Give it more memory"
                            : ". The node uses that instead. Lower the setting, or give the node more memory"));
        }
        long memoryBytes = Math.clamp(machine.memoryBytes(), MEMORY_BYTES_MIN, configuredBytes);
        return new MemoryDefaults(values, JvmChoices.of(environment), memoryBytes).fill(warnings);
    }

    /// Returns the end of the message for an invalid setting, with the likely cause.
    private static String allowedValues(Config config) {
        String allowed = "a size from 512 MiB to 1024 GiB, such as 4 GiB, 4Gi or 1536m";
        if (config.getValue(MemoryPlan.KEY).unwrapped().toString().strip().matches("[0-9.]+")) {
            return allowed + ". A number without a unit counts bytes";
        }
        try {
            return allowed + ". This value is " + Sizes.text(config.getBytes(MemoryPlan.KEY));
        } catch (ConfigException | IllegalArgumentException _) {
            return allowed + ". Write one of the units MiB, GiB, Mi, Gi, MB, GB, m and g exactly like this, with a"
                    + " point before decimals and without quotation marks in a variable";
        }
    }

    private static long heapBytes(JvmChoices choices, long memoryBytes) {
        if (choices.heapMax() != null) {
            return choices.heapMax().bytes();
        }
        long quickGrowth = (Math.min(memoryBytes, SLOW_GROWTH_FROM_BYTES) - MEMORY_BYTES_MIN) * 3 / 8;
        long slowGrowth = Math.max(0, memoryBytes - SLOW_GROWTH_FROM_BYTES) / 8;
        long derived = Math.min(HEAP_BYTES_MIN + quickGrowth + slowGrowth, HEAP_BYTES_MAX) / MIB * MIB;
        return choices.initialHeap() == null
                ? derived
                : Math.max(derived, choices.initialHeap().bytes());
    }

    /// Returns the protocols that the namespaces name. A namespace without one inherits that of `default`.
    private static List<String> protocolsOf(Config config) {
        return config.getObject("murmur.namespaces").values().stream()
                .map(namespace -> namespace instanceof ConfigObject block ? block.get("protocol") : null)
                .filter(Objects::nonNull)
                .map(protocol -> String.valueOf(protocol.unwrapped()))
                .toList();
    }

    private MemoryPlan fill(List<String> warnings) {
        fillCaches();
        fillWriteBuffers();
        fillLimits();
        checkTotal(warnings);
        checkHeapLimits(warnings);
        // An explicit cache is the operator's own decision about that kind of protocol.
        boolean isStorageChosen = values.isChosen(STORAGE_CACHE);
        // The smallest node has nothing to divide.
        boolean isForBoth = isStorageChosen || memoryBytes == MEMORY_BYTES_MIN;
        return new MemoryPlan(
                memoryBytes,
                heapBytes,
                jvmOptions(),
                hasLeaderless || isForBoth,
                hasConsensus || isForBoth || values.isChosen(CONSENSUS_CACHE),
                warnings);
    }

    private void fillCaches() {
        if (values.isChosen(STORAGE_CACHE)) {
            // The cache of Raft and Paxos follows this one, as it does without `murmur.node.memory`.
            return;
        }
        raise(CONSENSUS_CACHE, CACHE_BYTES_MIN);
        // The memtables are a part of the cache, and must leave room for reads.
        raise(STORAGE_CACHE, 2 * values.size(MEMTABLES));
        long freeBytes = Math.max(0, plannedBytes() - neededBytes());
        if (hasConsensus && !values.isChosen(CONSENSUS_CACHE)) {
            long shareBytes = hasLeaderless ? freeBytes / 2 : freeBytes;
            long checkpointBytes = Math.min(shareBytes / 4, CHECKPOINT_BYTES_MAX);
            long neededBefore = neededBytes();
            raise(WRITE_BUFFER, Math.min(shareBytes / 16, WRITE_BUFFER_BYTES_MAX));
            raise(CONSENSUS_CACHE, CACHE_BYTES_MIN + shareBytes - checkpointBytes - (neededBytes() - neededBefore));
            freeBytes -= shareBytes;
        }
        if (hasLeaderless) {
            raise(STORAGE_CACHE, values.size(STORAGE_CACHE) + freeBytes);
        }
    }

    private void fillWriteBuffers() {
        raise(MEMTABLES, Math.min(values.size(STORAGE_CACHE) / 4, MEMTABLE_BYTES_MAX));
        raise("storage.log-max", 3 * values.size(MEMTABLES));
        // The reserve holds the writes in progress, and the compaction of the newest table files.
        long newestFileBytes = Math.max(
                values.size(WRITE_BUFFER), Math.min(values.size(MEMTABLES), StorageSettings.CHECKPOINT_BYTES_MAX));
        raise("storage.reserve", Math.max(4 * values.size(MEMTABLES), 8 * newestFileBytes));
    }

    private void fillLimits() {
        long replyBytes = Math.min(heapBytes / 12, REPLY_BYTES_MAX);
        raise(REPLY_BYTES, values.isChosen(TOTAL_BYTES) ? Math.min(replyBytes, values.size(TOTAL_BYTES)) : replyBytes);
        raise(TOTAL_BYTES, Math.max(Math.max(heapBytes / 3, 64 * MIB), values.size(REPLY_BYTES) + MIB - 1));
        raise("redis.tracking-bytes-max", heapBytes / 16);
        raise("redis.pubsub.subscription-bytes-max", heapBytes / 32);
        raise("eviction.uses-bytes-max", heapBytes / 12);
        raise("transfer.outgoing.bytes-max", heapBytes / 12);
        raise("transfer.incoming.bytes-max", heapBytes / 24);
    }

    private void raise(String key, long bytes) {
        values.raiseSize(key, bytes, MemoryPlan.KEY);
    }

    /// Returns the part of the memory that may be assigned.
    private long plannedBytes() {
        return memoryBytes - (memoryBytes - MEMORY_BYTES_MIN) / 6;
    }

    /// Returns the memory that the node takes with the current values, once its heap and its caches are full.
    private long neededBytes() {
        return FIXED_BYTES
                + heapBytes
                + Math.max(0, heapBytes - HEAP_BYTES_MIN) / 3
                + values.size(STORAGE_CACHE)
                + (hasConsensus ? consensusCacheBytes() : Math.min(consensusCacheBytes(), CACHE_BYTES_MIN))
                + Math.max(0, values.size(WRITE_BUFFER) - WRITE_BUFFER_BYTES_MIN);
    }

    private long consensusCacheBytes() {
        long bytes = values.size(CONSENSUS_CACHE);
        return bytes > 0 ? bytes : Sizes.consensusCacheBeside(values.size(STORAGE_CACHE));
    }

    /// Warns if the chosen sizes need more than the memory, or leave most of it unused.
    private void checkTotal(List<String> warnings) {
        List<String> chosen = new ArrayList<>();
        JvmChoices.Size heap = choices.heapMax() == null ? choices.initialHeap() : choices.heapMax();
        if (heap != null) {
            chosen.add("a heap of " + Sizes.text(heap.bytes()) + " (" + heap.variable() + ")");
        }
        OFF_HEAP_KEYS.stream().filter(values::isChosen).map(this::describe).forEach(chosen::add);
        long neededBytes = neededBytes();
        if (neededBytes > memoryBytes) {
            warnings.add(MemoryPlan.KEY + " allows " + Sizes.text(memoryBytes) + ", but the node can take "
                    + Sizes.text(neededBytes) + ", because explicit sizes win: " + String.join(", ", chosen)
                    + ". The system may kill the node. Remove or lower these settings");
        } else if (neededBytes < memoryBytes / 2) {
            warnings.add(MemoryPlan.KEY + " allows " + Sizes.text(memoryBytes) + ", but the node uses only "
                    + Sizes.text(neededBytes) + ", because explicit sizes win: " + String.join(", ", chosen)
                    + ". Remove these settings to use the rest");
        }
    }

    private void checkHeapLimits(List<String> warnings) {
        HEAP_KEYS.stream()
                .filter(key -> values.isChosen(key) && values.size(key) > heapBytes / 2)
                .forEach(key -> warnings.add(describe(key) + " is more than half of the heap of "
                        + Sizes.text(heapBytes) + ", so the heap can run out. Remove or lower this setting, or raise "
                        + (choices.heapMax() == null
                                ? MemoryPlan.KEY
                                : "the heap in " + choices.heapMax().variable())));
    }

    private String describe(String key) {
        String path = DerivedValues.pathOf(key);
        return path + " = " + Sizes.text(values.size(key)) + " ("
                + values.config().getValue(path).origin().description() + ")";
    }

    private List<String> jvmOptions() {
        // As without `murmur.node.memory`, a heap with only a chosen maximum starts small and grows.
        long initialBytes = choices.initialHeap() != null
                ? choices.initialHeap().bytes()
                : choices.heapMax() != null ? HEAP_BYTES_MIN : heapBytes;
        List<String> options = new ArrayList<>();
        options.add("-Xms" + jvmSize(Math.min(initialBytes, heapBytes)));
        options.add("-Xmx" + jvmSize(heapBytes));
        if (heapBytes > SERIAL_HEAP_BYTES_MAX && !choices.hasCollector()) {
            options.addAll(List.of("-XX:-UseSerialGC", "-XX:+UseG1GC"));
        }
        return options;
    }

    private static String jvmSize(long bytes) {
        return bytes % MIB == 0 ? bytes / MIB + "m" : Long.toString(bytes);
    }
}
