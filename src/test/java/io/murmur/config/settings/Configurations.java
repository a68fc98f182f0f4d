package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.config.BadSettings;
import java.util.List;

/// Creates variants of a valid configuration for a cluster of three nodes.
final class Configurations {

    private static final String GOOD = """
        murmur {
          node { name = b, data = "data/b" }
          cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
        }
        """;

    private Configurations() {}

    /// Returns a valid configuration with `change` on top.
    static Config with(String change) {
        return ConfigFactory.parseString(change).withFallback(ConfigFactory.parseString(GOOD));
    }

    static NodeSettings read(String change) throws BadSettings {
        return NodeSettings.read(with(change));
    }

    /// Returns the problems that are reported for the configuration with `change`.
    static List<String> problemsOf(String change) {
        return assertThrows(BadSettings.class, () -> read(change)).problems();
    }
}
