package io.murmur.cluster.selfrepair;

/// The settings of self-repair on one node (`murmur.self-repair`).
///
/// @param rebuildAfterMillis how long a member must be absent before the other nodes rebuild its replicas, or [#NEVER]
/// @param replaceAfterMillis how long a member must be back with an empty data directory before it is replaced
public record SelfRepairSettings(boolean isEnabled, long rebuildAfterMillis, long replaceAfterMillis) {

    /// The value of `rebuildAfterMillis` for `rebuild-after = off`.
    public static final long NEVER = Long.MAX_VALUE;
}
