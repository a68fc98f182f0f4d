package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;

/// A configuration whose defaults are being replaced by derived values. A value that the operator has set is never
/// replaced. Keys are relative to `murmur`. Not thread-safe.
final class DerivedValues {

    /// The beginning of the origin of every derived value.
    static final String ORIGIN_PREFIX = "default: ";

    private final Config reference;
    private Config config;

    /// @param config a configuration that has every key of `reference`
    DerivedValues(Config config, Config reference) {
        this.config = config;
        this.reference = reference;
    }

    static boolean isDerived(ConfigValue value) {
        return value.origin().description().startsWith(ORIGIN_PREFIX);
    }

    static String pathOf(String key) {
        return ConfigurationFile.ROOT + "." + key;
    }

    Config config() {
        return config;
    }

    /// Returns whether the operator has set the key.
    boolean isChosen(String key) {
        String path = pathOf(key);
        return config.hasPath(path)
                && !ConfigurationFile.isDefault(reference, path, config.getValue(path))
                && !isDerived(config.getValue(path));
    }

    /// Returns the size that a key has now. Returns 0 if it has no valid size, which the reader of that key reports.
    long size(String key) {
        try {
            return config.getMemorySize(pathOf(key)).toBytes();
        } catch (ConfigException | IllegalArgumentException _) {
            return 0;
        }
    }

    /// Raises the default of a size. A default is never lowered, so that it stays valid beside the other defaults.
    void raiseSize(String key, long bytes, String cause) {
        long wholeMebibytes = bytes >> 20 << 20;
        if (wholeMebibytes > size(key)) {
            derive(key, Units.size(wholeMebibytes), cause);
        }
    }

    /// Raises the default of a number.
    void raiseCount(String key, int count, String cause) {
        if (count > reference.getInt(pathOf(key))) {
            derive(key, count, cause);
        }
    }

    private void derive(String key, Object value, String cause) {
        if (!isChosen(key)) {
            config = config.withValue(
                    pathOf(key), ConfigValueFactory.fromAnyRef(value, ORIGIN_PREFIX + "it follows " + cause));
        }
    }
}
