package io.murmur.config.settings;

import com.typesafe.config.ConfigUtil;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigReader;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.Problems;
import java.nio.file.Path;
import java.util.Map;

/// Tells the settings that a configuration states for a namespace from those that it omits. A setting is stated if the
/// namespace's own block or an environment variable has it, even with its default value. An inherited one is omitted.
public final class StatedSettings {

    private final ConfigReader namespaces;

    private StatedSettings(ConfigReader namespaces) {
        this.namespaces = namespaces;
    }

    /// Reads a file, its included files and the overrides of the environment.
    public static StatedSettings load(Path file, Map<String, String> environment) throws BadSettings {
        return new StatedSettings(ConfigReader.of(
                        ConfigurationFile.load(file, environment).config(),
                        ConfigurationFile.reference(),
                        new Problems())
                .at(ConfigurationFile.ROOT)
                .at("namespaces"));
    }

    public boolean has(String namespace, String key) {
        return namespaces
                .at(ConfigUtil.joinPath(namespace), NamespaceReader.DEFAULT)
                .isChosen(key);
    }
}
