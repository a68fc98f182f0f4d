package io.murmur.server.redis.sentinel;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The settings for clients that look for a master.
///
/// @param port the port that acts only as a sentinel, 0 for any free port, or null if the node has none
/// @param names the master names that `SENTINEL MASTERS` lists
/// @param hasOneMaster whether only one node reports the role `master` on its plain port
public record SentinelSettings(@Nullable Integer port, List<String> names, boolean hasOneMaster) {

    /// The defaults of `reference.conf`.
    public static final SentinelSettings DEFAULT = new SentinelSettings(null, List.of("mymaster"), false);

    public SentinelSettings {
        names = List.copyOf(names);
    }
}
