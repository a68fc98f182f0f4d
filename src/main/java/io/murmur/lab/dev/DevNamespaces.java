package io.murmur.lab.dev;

import com.typesafe.config.Config;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.configuration.ConfigurationFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The namespaces that `murmur dev` gives a cluster. They are the first lines of each node's configuration. A cluster
/// keeps the namespaces that it was formed with, so later starts write the same lines.
public enum DevNamespaces {
    /// For a new cluster: programs for Redis work as they are.
    RAFT_BY_DEFAULT("murmur.namespaces { default.protocol = raft, active.protocol = active }\n"),
    /// For a new cluster whose user configures namespaces. These inherit from the default one, which must therefore
    /// be the same as on a real node.
    RAFT_BY_PREFIX("murmur.namespaces.raft { protocol = raft }\n"),
    /// For a cluster that was formed before `raft` existed.
    NONE("");

    private static final String PATH = "murmur.namespaces";

    private final String settings;

    DevNamespaces(String settings) {
        this.settings = settings;
    }

    /// @param shared the user's file with settings for all nodes, or null
    static DevNamespaces forNewCluster(@Nullable Path shared, Map<String, String> environment) throws BadSettings {
        boolean isConfigured = environment.keySet().stream().anyMatch(name -> name.startsWith("MURMUR_NAMESPACES_"))
                || (shared != null
                        && setsNamespaces(
                                ConfigurationFile.parse(shared, environment).config()));
        return isConfigured ? RAFT_BY_PREFIX : RAFT_BY_DEFAULT;
    }

    /// Compares origins, not values: who writes `protocol = active` means it.
    private static boolean setsNamespaces(Config config) {
        return config.hasPath(PATH)
                && !config.getValue(PATH)
                        .origin()
                        .equals(ConfigurationFile.reference().getValue(PATH).origin());
    }

    /// The namespaces in a configuration that an earlier start has written.
    static DevNamespaces in(String configuration) {
        return Stream.of(RAFT_BY_DEFAULT, RAFT_BY_PREFIX)
                .filter(each -> configuration.startsWith(each.settings))
                .findFirst()
                .orElse(NONE);
    }

    String settings() {
        return settings;
    }

    /// Lines with commands to try at a plain port.
    public String examples(int port) {
        return switch (this) {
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
