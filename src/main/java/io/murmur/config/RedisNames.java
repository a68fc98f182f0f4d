package io.murmur.config;

import org.jspecify.annotations.Nullable;

/// Translates the names that Redis has for its memory limit, for the messages that reject them.
public final class RedisNames {

    private RedisNames() {}

    /// Returns the setting of a namespace or database that replaces a setting of Redis, or null if there is none.
    public static @Nullable String settingFor(String key) {
        return switch (key) {
            case "maxmemory", "max-memory", "max-size" -> "size-max";
            case "maxmemory-policy", "max-memory-policy", "eviction-policy" -> "when-full";
            default -> null;
        };
    }

    /// Returns the value of `when-full` that is closest to an eviction policy of Redis, or null if there is none.
    public static @Nullable String whenFullFor(String policy) {
        if (policy.startsWith("allkeys-")) {
            return "evict";
        } else if (policy.startsWith("volatile-")) {
            return "evict-expiring";
        }
        return policy.equals("noeviction") ? "refuse" : null;
    }
}
