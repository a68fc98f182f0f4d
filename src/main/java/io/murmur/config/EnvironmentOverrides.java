package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Overrides configuration keys with environment variables. The name of a variable is the path of the key in upper
/// case, with underscores in place of dots and dashes.
///
/// For example, `MURMUR_PORTS_REDIS` sets `murmur.ports.redis`. Commas separate the elements of a list.
final class EnvironmentOverrides {

    private static final String PREFIX = "MURMUR_";

    /// The variables that the start script and the command-line tools read. They do not correspond to configuration
    /// keys.
    private static final List<String> TOOL_VARIABLES = List.of(
            "MURMUR_HEAP",
            "MURMUR_HEAP_MAX",
            "MURMUR_JVM_OPTS",
            "MURMUR_JAVA_HOME",
            "MURMUR_PASSWORD",
            "MURMUR_SOURCE_PASSWORD");

    private EnvironmentOverrides() {}

    /// Returns `config` with the overrides of the environment applied.
    ///
    /// @param paths the keys that can be set
    /// @param problems receives an entry for each variable that begins with `MURMUR_` but matches no key
    static Config apply(Config config, Map<String, String> environment, List<String> paths, Problems problems) {
        Config reference = ConfigurationFile.reference();
        Map<String, String> murmurVariables = new TreeMap<>(environment);
        murmurVariables.keySet().removeIf(name -> !name.startsWith(PREFIX) || TOOL_VARIABLES.contains(name));
        TreeSet<String> validNames = new TreeSet<>();
        Config result = config;
        for (String path : paths) {
            String formerPath = FormerKeys.formerPathOf(path);
            // The current name is applied last, so it wins if both variables are set.
            for (String spelling : formerPath == null ? List.of(path) : List.of(formerPath, path)) {
                String name = variableNameOf(spelling);
                validNames.add(name);
                String value = murmurVariables.get(name);
                if (value != null) {
                    result = result.withValue(path, parseOverride(name, value, isList(reference, path)));
                }
            }
        }
        murmurVariables.keySet().stream()
                .filter(name -> !validNames.contains(name))
                .forEach(name -> problems.add(unknownVariableMessage(name, List.copyOf(validNames))));
        return result;
    }

    static String variableNameOf(String path) {
        return path.replace("\"", "").replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }

    private static boolean isList(Config reference, String path) {
        return reference.hasPath(path) && reference.getValue(path).valueType() == ConfigValueType.LIST;
    }

    private static ConfigValue parseOverride(String name, String value, boolean isList) {
        String origin = "environment variable " + name;
        if (!isList) {
            return ConfigValueFactory.fromAnyRef(value, origin);
        }
        List<String> elements = Arrays.stream(value.split(",", -1))
                .map(String::trim)
                .filter(element -> !element.isEmpty())
                .toList();
        return ConfigValueFactory.fromIterable(elements, origin);
    }

    private static String unknownVariableMessage(String name, List<String> validNames) {
        String nearest = KnownKeys.nearest(name, validNames);
        return "the environment variable " + name + " matches no Murmur setting; "
                + (nearest == null ? "unset it or rename it" : "did you mean " + nearest + "?");
    }
}
