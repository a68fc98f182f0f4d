package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the values that refer to an unset or empty variable. The Typesafe Config library silently omits an unset
/// `${?NAME}`.
///
/// This class therefore resolves the configuration again for each missing variable, with a marker as the variable's
/// value. The values that then contain the marker refer to that variable.
final class MissingVariables {

    private static final String MARKER = "\u0000";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{\\??([^}]+)}");

    private final Config unmarked;
    private final Config reference;
    private final String name;
    private final boolean isSetButEmpty;
    private final List<MissingVariable> found = new ArrayList<>();

    private MissingVariables(Config unmarked, Config reference, String name, boolean isSetButEmpty) {
        this.unmarked = unmarked;
        this.reference = reference;
        this.name = name;
        this.isSetButEmpty = isSetButEmpty;
    }

    /// Returns an entry for each value that refers to a missing variable.
    ///
    /// @param parsed the configuration with its references still unresolved
    /// @param environment the environment variables
    /// @param resolve resolves the configuration with the given variables, which take precedence over those of the
    ///     environment
    static List<MissingVariable> findAll(
            Config parsed, Map<String, String> environment, Config reference, Function<Config, Config> resolve) {
        Config unmarked = resolve.apply(ConfigFactory.empty());
        List<MissingVariable> found = new ArrayList<>();
        for (String name : namesIn(parsed)) {
            if (environment.getOrDefault(name, "").isEmpty()) {
                MissingVariables finder =
                        new MissingVariables(unmarked, reference, name, environment.containsKey(name));
                finder.findUses(resolve);
                found.addAll(finder.found);
            }
        }
        return found;
    }

    /// Returns the names in all `${...}` references, except for references to Murmur settings.
    private static Set<String> namesIn(Config parsed) {
        String text = parsed.root().render(ConfigRenderOptions.concise());
        return REFERENCE
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .filter(name -> !name.startsWith(ConfigurationFile.ROOT + "."))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Resolves the configuration with the marker, and records the values that contain it. Tries the marker as a
    /// string first and then as a list, because a string is invalid where the variable is concatenated with a list.
    private void findUses(Function<Config, Config> resolve) {
        for (Object marker : List.of(MARKER, List.of(MARKER))) {
            try {
                Config variables = ConfigFactory.empty().withValue(name, ConfigValueFactory.fromAnyRef(marker));
                walk(List.of(), resolve.apply(variables).root());
                return;
            } catch (ConfigException wrongType) {
                // The marker has the wrong type here. Discard partial results and try its next form.
                found.clear();
            }
        }
    }

    private void walk(List<String> path, ConfigValue marked) {
        switch (marked) {
            case ConfigObject block -> block.forEach((key, value) -> walk(append(path, key), value));
            case ConfigList list -> list.forEach(element -> recordIfMarked(path, element, true));
            default -> recordIfMarked(path, marked, false);
        }
    }

    private void recordIfMarked(List<String> path, ConfigValue marked, boolean isElement) {
        String text = marked.unwrapped() instanceof String string ? string : "";
        boolean isWholeValue = text.equals(MARKER);
        // If the whole value is an empty variable, the reader of that setting decides whether an empty value is
        // valid.
        if (text.contains(MARKER) && !(isWholeValue && isSetButEmpty)) {
            String keyPath = ConfigUtil.joinPath(path);
            found.add(new MissingVariable(keyPath, name, effectOf(keyPath, isWholeValue, isElement)));
        }
    }

    private MissingVariable.Effect effectOf(String keyPath, boolean isWholeValue, boolean isElement) {
        if (!isWholeValue) {
            return MissingVariable.Effect.TEXT;
        }
        if (!unmarked.hasPath(keyPath) || ConfigurationFile.isDefault(reference, keyPath, unmarked.getValue(keyPath))) {
            return MissingVariable.Effect.DEFAULT;
        }
        return isElement ? MissingVariable.Effect.LIST : MissingVariable.Effect.EARLIER;
    }

    private static List<String> append(List<String> path, String key) {
        List<String> extended = new ArrayList<>(path);
        extended.add(key);
        return extended;
    }
}
