package io.murmur.rules.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.murmur.config.settings.NodeSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/// Checks `config/compose.yaml` without Docker.
final class ComposeTest {

    private static final String NAME = "MURMUR_NODE_NAME";

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3"})
    void nodeHasValidSettingsAndOnlyLocalPorts(String name, @TempDir Path folder) throws Exception {
        Map<String, Object> document = new Yaml().load(Files.readString(Path.of("config/compose.yaml")));
        Config compose = ConfigValueFactory.fromMap(document).toConfig();
        Config service = compose.getConfig("services." + name);
        Path file = Files.writeString(folder.resolve("murmur.conf"), compose.getString("configs.murmur.content"));
        NodeSettings settings = NodeSettings.load(file, Map.of(NAME, service.getString("environment." + NAME)));
        assertEquals(name + "=" + name + ":7355", settings.place().address().toString());
        assertEquals(
                List.of(),
                service.getStringList("ports").stream()
                        .filter(port -> !port.startsWith("127.0.0.1:"))
                        .toList());
    }
}
