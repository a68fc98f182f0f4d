package io.murmur.config;

import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the problems of a configuration in the order in which they are found. Not thread-safe.
public final class Problems {

    private static final int VALUE_CHARS_MAX = 120;

    private final List<String> messages = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<MissingVariable> missing;

    public Problems() {
        this(List.of());
    }

    /// @param missing the unset or empty variables that values of the configuration refer to
    public Problems(List<MissingVariable> missing) {
        this.missing = List.copyOf(missing);
    }

    /// Returns the missing variable that the value of a key refers to, or null if there is none.
    public @Nullable MissingVariable missingVariableAt(String path) {
        return missing.stream()
                .filter(candidate -> candidate.affects(path))
                .findFirst()
                .orElse(null);
    }

    /// Returns all missing variables that values refer to.
    public List<MissingVariable> missing() {
        return missing;
    }

    /// Adds a problem with a complete message.
    public void add(String message) {
        messages.add(message);
    }

    /// Adds the problem that the value of `path` is not allowed.
    ///
    /// @param value the configured value, or null if the key is not set
    /// @param allowed a description of the allowed values, which follows "it must be" in the message
    public void add(String path, @Nullable ConfigValue value, String allowed) {
        MissingVariable variable = missingVariableAt(path);
        messages.add(path + " is " + describeValue(path, value)
                + (variable == null ? "" : ", since " + variable.reason()) + "; it must be " + allowed);
    }

    /// Notes that the value of `path` is allowed, but is probably a mistake. That does not count as a problem.
    ///
    /// @param remark a clause that follows the value in the message
    void warn(String path, @Nullable ConfigValue value, String remark) {
        warnings.add(path + " is " + describeValue(path, value) + ", " + remark);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public boolean isEmpty() {
        return messages.isEmpty();
    }

    public int count() {
        return messages.size();
    }

    public void throwIfAny() throws BadSettings {
        if (!messages.isEmpty()) {
            throw new BadSettings(messages);
        }
    }

    private static String describeValue(String path, @Nullable ConfigValue value) {
        if (value == null || value.valueType() == ConfigValueType.NULL) {
            return "not set";
        }
        String text = Secrets.redact(path, value);
        String truncated = text.length() <= VALUE_CHARS_MAX ? text : text.substring(0, VALUE_CHARS_MAX) + "...";
        return truncated + " (" + value.origin().description() + ")";
    }
}
