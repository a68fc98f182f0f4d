package io.murmur.lab.dev;

import com.typesafe.config.Config;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The namespaces that `murmur dev` configures for a cluster. They form the first lines of each node's configuration.
/// A cluster keeps the namespaces that it was formed with, so later starts write the same lines.
public enum DevNamespaces {
    /// Used for a new cluster. The default namespace uses `raft`, so programs written for Redis work unchanged. So does
    /// the cache, because such programs may already have keys that begin with `cache:`.
    RAFT_WITH_CACHE("""
        murmur.namespaces { default.protocol = raft, active.protocol = active }
        murmur.namespaces.cache { protocol = raft, size-max = 64 MiB, when-full = evict }
        """),
    /// Used for a new cluster if the environment sets `conditions` for the namespace `passive`, which must then exist.
    RAFT_WITH_PASSIVE(RAFT_WITH_CACHE.settings + "murmur.namespaces.passive { protocol = passive }\n"),
    /// Used for a cluster that was formed by a version without size limits.
    RAFT_BY_DEFAULT("murmur.namespaces { default.protocol = raft, active.protocol = active }\n"),
    /// Used for a new cluster if the user configures namespaces. Those inherit from the default namespace, which
    /// must therefore be the same as on a production node.
    RAFT_BY_PREFIX("murmur.namespaces.raft { protocol = raft }\n"),
    /// Used for a cluster that was formed by a version without `raft`.
    NONE("");

    private static final String PATH = "murmur.namespaces";
    private static final String PASSIVE_CONDITIONS = "MURMUR_NAMESPACES_PASSIVE_CONDITIONS";

    /// The variables that change a namespace of `murmur dev`. Any other one configures the user's own namespaces.
    private static final List<String> OWN_VARIABLES =
            List.of("MURMUR_NAMESPACES_ACTIVE_CONDITIONS", PASSIVE_CONDITIONS);

    private final String settings;

    DevNamespaces(String settings) {
        this.settings = settings;
    }

    /// Chooses the namespaces of a new cluster.
    ///
    /// @param sharedConfig the user's file with settings for all nodes, or null
    static DevNamespaces forNewCluster(@Nullable Path sharedConfig, Map<String, String> environment)
            throws BadSettings {
        boolean isConfigured = environment.keySet().stream()
                        .anyMatch(name -> name.startsWith("MURMUR_NAMESPACES_") && !OWN_VARIABLES.contains(name))
                || (sharedConfig != null
                        && setsNamespaces(ConfigurationFile.parse(sharedConfig, environment)
                                .config()));
        if (isConfigured) {
            return RAFT_BY_PREFIX;
        }
        return environment.containsKey(PASSIVE_CONDITIONS) ? RAFT_WITH_PASSIVE : RAFT_WITH_CACHE;
    }

    /// Returns whether the user's configuration sets any namespace. Compares the origin of the settings and not
    /// their values, because an explicit `protocol = active` counts even though it equals the default.
    private static boolean setsNamespaces(Config config) {
        return config.hasPath(PATH)
                && !config.getValue(PATH)
                        .origin()
                        .equals(ConfigurationFile.reference().getValue(PATH).origin());
    }

    /// Recognises the namespaces in a configuration that an earlier start has written.
    static DevNamespaces detect(String configuration) {
        return Stream.of(RAFT_WITH_PASSIVE, RAFT_WITH_CACHE, RAFT_BY_DEFAULT, RAFT_BY_PREFIX)
                .filter(candidate -> configuration.startsWith(candidate.settings))
                .findFirst()
                .orElse(NONE);
    }

    String settings() {
        return settings;
    }

    /// Describes the keys that linked regions share.
    public String leaderlessKeys() {
        return switch (this) {
            case RAFT_WITH_CACHE, RAFT_BY_DEFAULT -> "keys active:*";
            case RAFT_WITH_PASSIVE -> "keys active:* and passive:*";
            case RAFT_BY_PREFIX, NONE -> "the keys of active and passive namespaces";
        };
    }

    /// Returns example commands that the user can try on the given plain port.
    public String examples(int port) {
        return switch (this) {
            case RAFT_WITH_CACHE -> RAFT_BY_DEFAULT.examples(port) + """
                  cache     redis-cli -p %d incr cache:visits      # keys cache:*: 64 MiB, then old keys are evicted
                """.formatted(port);
            case RAFT_WITH_PASSIVE -> RAFT_WITH_CACHE.examples(port) + """
                  passive   redis-cli -p %d incr passive:visits    # keys passive:*: one replica acknowledges a write
                """.formatted(port);
            case RAFT_BY_DEFAULT -> """
                  raft      redis-cli -p %d lpush jobs first       # any key: a leader decides, as in one Redis
                  active    redis-cli -p %d sadd active:cart tea   # keys active:*: no leader, writes are merged
                """.formatted(port, port);
            case RAFT_BY_PREFIX -> """
                  raft      redis-cli -p %d lpush raft:jobs first   # keys raft:*: a leader decides, as in one Redis
                """.formatted(port);
            case NONE -> "";
        };
    }
}
