package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads and validates the configuration values below one path.
///
/// If a value is invalid, this class records the problem and returns the default from `reference.conf` instead. One
/// pass therefore finds all problems. The caller may use the results only if no problem was recorded.
public final class ConfigReader {

    private final Config config;
    private final Config reference;
    private final Problems problems;
    private final String path;
    private final String referencePath;

    private ConfigReader(Config config, Config reference, Problems problems, String path, String referencePath) {
        this.config = config;
        this.reference = reference;
        this.problems = problems;
        this.path = path;
        this.referencePath = referencePath;
    }

    /// Creates a reader for the root of `config`. The `reference` must have every key.
    public static ConfigReader of(Config config, Config reference, Problems problems) {
        return new ConfigReader(config, reference, problems, "", "");
    }

    /// Returns a reader for `block`, which is a path relative to this reader's path.
    public ConfigReader at(String block) {
        return at(block, block);
    }

    /// Returns a reader for `block` that takes its defaults from `referenceBlock` in `reference.conf`.
    public ConfigReader at(String block, String referenceBlock) {
        return new ConfigReader(config, reference, problems, join(path, block), join(referencePath, referenceBlock));
    }

    private static String join(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    /// Returns the path below which this reader reads.
    public String path() {
        return path;
    }

    /// Returns the full path of a key.
    public String pathOf(String key) {
        return join(path, key);
    }

    /// Returns the names of the blocks below this path, in ascending order.
    public List<String> blockNames() {
        return config.getObject(path).keySet().stream().sorted().toList();
    }

    public Problems problems() {
        return problems;
    }

    /// Returns the configured value of a key, or null if the key has no value.
    public @Nullable ConfigValue valueOf(String key) {
        return config.hasPath(pathOf(key)) ? config.getValue(pathOf(key)) : null;
    }

    /// Returns whether a key is set explicitly, even if the value equals the default.
    public boolean isSet(String key) {
        String at = join(referencePath, key);
        ConfigValue value = valueOf(key);
        return value != null && !ConfigurationFile.isDefault(reference, at, value);
    }

    /// Returns whether the operator has set a key. Unlike [#isSet], this excludes values that follow other settings or
    /// the machine.
    public boolean isChosen(String key) {
        ConfigValue value = valueOf(key);
        return value != null && isSet(key) && !DerivedValues.isDerived(value);
    }

    /// Returns the missing variable that the value of a key refers to, or null if there is none.
    public @Nullable MissingVariable missingVariableAt(String key) {
        return problems.missingVariableAt(pathOf(key));
    }

    /// Records that the value of a key is not allowed.
    ///
    /// @param allowed a description of the allowed values, which follows "it must be" in the message
    public void reject(String key, String allowed) {
        problems.add(pathOf(key), valueOf(key), allowed);
    }

    public int integer(String key, int min, int max) {
        Long value = tryRead(ConfigReader::integerAt, key);
        if (value != null && value >= min && value <= max) {
            return value.intValue();
        }
        reject(key, "a whole number from " + min + " to " + max);
        String at = join(referencePath, key);
        // A key whose default is null has no number to fall back on.
        return reference.hasPath(at) ? reference.getInt(at) : min;
    }

    /// Reads an integer, or a word that stands for an integer.
    ///
    /// @param mappedValue the integer that `word` stands for
    public int integerOrKeyword(String word, int mappedValue, String key, int min, int max) {
        String text = tryRead(Config::getString, key);
        if (word.equals(text)) {
            return mappedValue;
        }
        Long value = tryRead(ConfigReader::integerAt, key);
        if (value == null || value < min || value > max) {
            reject(key, word + " or a whole number from " + min + " to " + max);
            return mappedValue;
        }
        return value.intValue();
    }

    private static long integerAt(Config config, String at) {
        Number number = config.getNumber(at);
        // HOCON would silently truncate a fraction such as 1.5.
        if (number.doubleValue() != number.longValue()) {
            throw new ConfigException.WrongType(config.getValue(at).origin(), at + " is not a whole number");
        }
        return number.longValue();
    }

    /// Reads a size in bytes.
    public long size(String key, long min, long max) {
        Long bytes = tryRead((source, where) -> source.getMemorySize(where).toBytes(), key);
        if (bytes != null && bytes >= min && bytes <= max) {
            return bytes;
        }
        reject(key, "a size from " + Units.size(min) + " to " + Units.size(max) + ", such as 64 KiB");
        String at = join(referencePath, key);
        // A key whose default is null has no size to fall back on.
        return reference.hasPath(at) ? reference.getMemorySize(at).toBytes() : min;
    }

    /// Reads a size in bytes, or a word that stands for one.
    ///
    /// @param mappedValue the size that `word` stands for
    /// @param allowed a description of the allowed values, which follows "it must be" in the message
    public long sizeOrKeyword(String word, long mappedValue, String key, long min, long max, String allowed) {
        if (word.equals(tryRead(Config::getString, key))) {
            return mappedValue;
        }
        Long bytes = tryRead(Config::getBytes, key);
        if (bytes == null || bytes < min || bytes > max) {
            reject(key, allowed);
            return mappedValue;
        }
        return bytes;
    }

    /// Reads a duration in milliseconds.
    public long millis(String key, long min, long max) {
        Long millis = tryReadMillis(key, min, max, "");
        return millis == null ? Durations.millisAt(reference, join(referencePath, key)) : millis;
    }

    /// Reads a duration in milliseconds, or a word that stands for one.
    ///
    /// @param mappedValue the duration that `word` stands for
    public long millisOrKeyword(String word, long mappedValue, String key, long min, long max) {
        if (word.equals(tryRead(Config::getString, key))) {
            return mappedValue;
        }
        return Objects.requireNonNullElse(tryReadMillis(key, min, max, word + " or "), mappedValue);
    }

    /// Returns a duration in milliseconds, or records the problem and returns null.
    ///
    /// @param otherwiseAllowed the beginning of the description of the allowed values
    private @Nullable Long tryReadMillis(String key, long min, long max, String otherwiseAllowed) {
        Long millis = tryRead(Durations::millisAt, key);
        if (millis == null || millis < min || millis > max) {
            reject(
                    key,
                    otherwiseAllowed + "a duration from " + Units.duration(min) + " to " + Units.duration(max)
                            + ", with one of the units ms, s, min, h and d");
            return null;
        } else if (millis != 0 && Durations.lacksUnit(config, pathOf(key))) {
            problems.warn(
                    pathOf(key),
                    valueOf(key),
                    "which has no unit and so means " + Units.duration(millis)
                            + ". Add one of the units ms, s, min, h and d");
        }
        return millis;
    }

    /// Reads one of the keys of `valuesByName`, and returns the value that `valuesByName` has for it.
    public <T> T choice(String key, Map<String, T> valuesByName) {
        String allowed = "one of " + String.join(", ", valuesByName.keySet());
        String word = read(key, allowed, Config::getString, valuesByName::containsKey);
        T mappedValue = valuesByName.get(word);
        // An invalid value has been replaced by the default, so only a bug in `reference.conf` leads here.
        if (mappedValue == null) {
            throw new IllegalStateException("the reference says " + word + " for " + pathOf(key));
        }
        return mappedValue;
    }

    /// Reads a string that may be empty. Also returns an empty string if the value is invalid.
    public String textOrEmpty(String key, String allowed) {
        return "".equals(tryRead(Config::getString, key)) ? "" : text(key, allowed);
    }

    /// Reads a string that must be set and must not be blank. Returns an empty string if the value is invalid.
    public String text(String key, String allowed) {
        String text = tryRead(Config::getString, key);
        if (text == null || text.isBlank()) {
            reject(key, allowed);
            return "";
        }
        return text;
    }

    /// Reads a list of strings. Returns an empty list if the value is invalid.
    public List<String> texts(String key, String allowed) {
        List<String> texts = tryRead(Config::getStringList, key);
        if (texts == null) {
            reject(key, allowed);
            return List.of();
        }
        return List.copyOf(texts);
    }

    private <T> T read(String key, String allowed, Getter<T> getter, Predicate<T> isAllowed) {
        T value = tryRead(getter, key);
        if (value != null && isAllowed.test(value)) {
            return value;
        }
        reject(key, allowed);
        return getter.get(reference, join(referencePath, key));
    }

    /// Returns the value of a key, or null if it is missing or has the wrong type.
    private <T> @Nullable T tryRead(Getter<T> getter, String key) {
        try {
            return getter.get(config, pathOf(key));
        } catch (ConfigException.Missing | ConfigException.WrongType | ConfigException.BadValue e) {
            return null;
        }
    }

    /// Reads the value at a path of a configuration.
    @FunctionalInterface
    private interface Getter<T> {
        T get(Config config, String at);
    }
}
