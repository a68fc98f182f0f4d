package io.murmur.config;

import java.util.List;

/// The consequences of `murmur.node.memory` that are not configuration keys themselves.
///
/// @param memoryBytes the memory that was divided, which is less than the setting if the machine has less
/// @param heapBytes the maximum heap
/// @param jvmOptions the options that the node's JVM must have
/// @param isForLeaderless whether a share of the memory is meant for `active` and `passive` namespaces
/// @param isForConsensus whether a share is meant for `raft` and `paxos` namespaces
/// @param warnings one message for each conflict with the machine or with other settings
public record MemoryPlan(
        long memoryBytes,
        long heapBytes,
        List<String> jvmOptions,
        boolean isForLeaderless,
        boolean isForConsensus,
        List<String> warnings) {

    /// The full path of the setting.
    public static final String KEY = "murmur.node.memory";

    public MemoryPlan {
        jvmOptions = List.copyOf(jvmOptions);
        warnings = List.copyOf(warnings);
    }
}
