package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The value that is in effect for one configuration key.
///
/// @param text the value in HOCON syntax
/// @param source the origin of the value: a line of a file, an environment variable, or the default
/// @param file the file that contains the value, or null if the value does not come from a file
/// @param isSecret whether the value contains a password, which `text` hides
public record EffectiveValue(
        String key, String text, String source, @Nullable Path file, boolean isSecret) {

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[A-Za-z0-9](?:[A-Za-z0-9 ._-]*[A-Za-z0-9])?");

    /// Returns the values of all keys, sorted by key.
    ///
    /// @throws BadSettings if the file cannot be read or has unknown keys
    public static List<EffectiveValue> loadAll(Path file, Map<String, String> environment) throws BadSettings {
        return allOf(ConfigurationFile.load(file, environment).config());
    }

    /// Returns the values of all keys of a complete configuration, sorted by key.
    public static List<EffectiveValue> allOf(Config complete) {
        Config reference = ConfigurationFile.reference();
        List<EffectiveValue> values = new ArrayList<>();
        for (String key : ConfigurationFile.keysOf(complete)) {
            if (!complete.hasPathOrNull(key)) {
                continue;
            }
            if (complete.getIsNull(key)) {
                String source = key.equals(MemoryPlan.KEY) ? "default" : "default: it follows from other values";
                values.add(new EffectiveValue(key, "null", source, null, false));
                continue;
            }
            ConfigValue value = complete.getValue(key);
            String text = format(key, value);
            if (ConfigurationFile.isDefault(reference, key, value)) {
                values.add(new EffectiveValue(key, text, "default", null, false));
                continue;
            }
            ConfigOrigin origin = value.origin();
            Path sourceFile = origin.filename() == null ? null : Path.of(origin.filename());
            values.add(new EffectiveValue(key, text, sourceOf(origin), sourceFile, Secrets.containsSecret(key, value)));
        }
        return values;
    }

    /// Formats a value. A string is quoted only if necessary, because `5 s` is easier to read without quotes.
    private static String format(String key, ConfigValue value) {
        String text = Secrets.redact(key, value);
        // Strip the quotes. The result is used only if the value is a string.
        String unquoted = text.substring(1, Math.max(1, text.length() - 1));
        boolean isPlain = value.valueType() == ConfigValueType.STRING
                && NEEDS_NO_QUOTES.matcher(unquoted).matches();
        return isPlain ? unquoted : text;
    }

    private static String sourceOf(ConfigOrigin origin) {
        return origin.filename() == null ? origin.description() : origin.filename() + ":" + origin.lineNumber();
    }
}
