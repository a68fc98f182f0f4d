package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads a configuration from a HOCON file, its included files and the environment.
public final class ConfigurationFile {

    /// The top-level key of all Murmur settings.
    public static final String ROOT = "murmur";

    private static final String PEKKO = "pekko";
    private static final int TYPO_DISTANCE_MAX = 2;
    private static final String CORES = "murmur.node.cores";
    private static final int CORES_MAX = 4096;
    private static final String NAMESPACES = "murmur.namespaces";
    private static final String DATABASES = "murmur.databases";
    static final String USERS = "murmur.access.users";
    /// The blocks whose entries the user names freely, each with the entry in `reference.conf` that serves as the
    /// template for the allowed keys.
    private static final Map<String, String> TEMPLATE_BY_OPEN_BLOCK =
            Map.of(NAMESPACES, "default", DATABASES, "0", USERS, "default");
    /// The blocks that earlier releases did not have, each with its settings. Existing files may have variables with
    /// the names of these blocks.
    private static final Map<String, List<String>> SETTINGS_BY_NEW_BLOCK = Map.of(
            "databases",
            List.of("size-max", "when-full"),
            "eviction",
            List.of("uses-bytes-max"),
            "self-repair",
            List.of("enabled", "rebuild-after", "replace-after", "replace-spacing"));

    private ConfigurationFile() {}

    /// Returns Murmur's defaults from `reference.conf`.
    public static Config reference() {
        return ConfigFactory.defaultReference(ConfigurationFile.class.getClassLoader())
                .withOnlyPath(ROOT);
    }

    /// The content of a configuration file.
    ///
    /// @param config the file merged with its included files and the defaults, with all variables resolved
    /// @param missing the variables that values refer to but that are unset or empty
    /// @param isEmpty whether the file has no settings at all
    public record Content(Config config, List<MissingVariable> missing, boolean isEmpty) {

        public Content {
            missing = List.copyOf(missing);
        }
    }

    /// Reads a file and its included files.
    ///
    /// @param environment the variables for `${?NAME}`
    /// @throws BadSettings if the file is missing or is not valid HOCON
    public static Content parse(Path file, Map<String, String> environment) throws BadSettings {
        Config parsed = parsed(file);
        try {
            Config resolved = resolved(parsed, ConfigFactory.empty(), environment);
            Problems encodingProblems = new Problems();
            PlainText.check("", resolved.root(), encodingProblems);
            encodingProblems.throwIfAny();
            List<MissingVariable> missing = MissingVariables.findAll(
                    parsed, environment, reference(), variables -> resolved(parsed, variables, environment));
            return new Content(
                    resolved,
                    // A missing variable does no harm if an environment variable overrides the whole setting.
                    missing.stream()
                            .filter(variable ->
                                    !environment.containsKey(EnvironmentOverrides.variableNameOf(variable.path())))
                            .toList(),
                    isEmpty(file, parsed));
        } catch (ConfigException e) {
            throw unreadableError(file, e);
        }
    }

    private static Config parsed(Path file) throws BadSettings {
        String obstacle = PlainText.findProblem(file);
        if (obstacle != null) {
            throw new BadSettings(List.of("the configuration cannot be read: " + obstacle));
        }
        try {
            Config parsed =
                    HoconFile.parse(file.toFile(), ConfigParseOptions.defaults().setAllowMissing(false));
            requireNoMisplacedKeys(parsed);
            return parsed;
        } catch (ConfigException e) {
            throw unreadableError(file, e);
        }
    }

    private static BadSettings unreadableError(Path file, ConfigException cause) {
        return new BadSettings(List.of("the configuration " + file + " cannot be read: " + HoconErrors.message(cause)));
    }

    /// Returns whether a regular file has no settings. A special file such as `/dev/null` does not count, because it
    /// is empty on purpose.
    private static boolean isEmpty(Path file, Config parsed) {
        return parsed.root().isEmpty() && Files.isRegularFile(file);
    }

    /// Rejects a file without any settings. Such a file was saved incorrectly or is the wrong file, and the defaults
    /// would leave the node unprotected.
    public static void requireSettings(Path file) throws BadSettings {
        if (isEmpty(file, parsed(file))) {
            throw new BadSettings(
                    List.of(emptyFileMessage(file) + ". Name the right file, or omit the file to use the defaults"));
        }
    }

    /// Returns the message that a file has no settings. It has no final period, so that the caller can continue it.
    public static String emptyFileMessage(Path file) {
        return file + " has no settings: it is empty, or has comments only";
    }

    /// Rejects top-level keys that look like Murmur settings. Keys outside `murmur` serve only as variables, so a
    /// misplaced setting would silently have no effect.
    private static void requireNoMisplacedKeys(Config parsed) throws BadSettings {
        ConfigObject murmurBlock = reference().getObject(ROOT);
        List<String> misplaced = new ArrayList<>();
        parsed.root().forEach((key, value) -> {
            boolean isTypo = !key.equals(ROOT) && Levenshtein.distance(key, ROOT) <= TYPO_DISTANCE_MAX;
            if (isTypo || (murmurBlock.containsKey(key) && !isVariable(key, value))) {
                misplaced.add(key + " (" + value.origin().description() + ") has no effect outside of " + ROOT
                        + " { }; did you mean " + (isTypo ? ROOT : ROOT + "." + key) + "?");
            }
        });
        if (!misplaced.isEmpty()) {
            throw new BadSettings(misplaced);
        }
    }

    /// Returns whether a top-level key has the name of a new block, but contains none of that block's settings.
    private static boolean isVariable(String key, ConfigValue value) {
        List<String> settings = SETTINGS_BY_NEW_BLOCK.get(key);
        if (settings == null) {
            return false;
        }
        // The value is not resolved yet, so only its text can be examined.
        String text = value.render(ConfigRenderOptions.concise());
        return settings.stream().noneMatch(text::contains);
    }

    /// Returns the sections `murmur` and `pekko` of `config`, merged with the defaults of `reference.conf` and with
    /// all variables resolved.
    ///
    /// @param overrides variables that take precedence over those of the environment
    private static Config resolved(Config config, Config overrides, Map<String, String> environment) {
        Map<String, String> usableVariables = new TreeMap<>(environment);
        // A variable named `murmur` or `pekko` would collide with the section of that name.
        usableVariables.keySet().removeAll(List.of(ROOT, PEKKO));
        Config variables =
                ConfigValueFactory.fromMap(usableVariables, "environment").toConfig();
        Config resolved = config.withFallback(reference())
                .withFallback(overrides)
                .withFallback(variables)
                .resolve(ConfigResolveOptions.defaults().setUseSystemEnvironment(false));
        return resolved.withOnlyPath(ROOT).withFallback(resolved.withOnlyPath(PEKKO));
    }

    /// A configuration in which every key has its effective value.
    ///
    /// @param memory what follows from `murmur.node.memory`, or null if that is not set or is invalid
    public record Complete(Config config, @Nullable MemoryPlan memory) {}

    /// Adds the defaults of `reference.conf`, the overrides of the environment and the derived values to `config`, and
    /// checks for unknown keys.
    ///
    /// @throws BadSettings if a value stands in place of a block, so that the rest cannot be read
    public static Complete complete(
            Config config, Map<String, String> environment, MachineSize machine, Problems problems) throws BadSettings {
        Config reference = reference();
        Config complete =
                FormerKeys.replaceFormerNames(config, reference, problems).withFallback(reference);
        ConfigValue root = complete.root().get(ROOT);
        if (!(root instanceof ConfigObject murmurBlock)) {
            throw new BadSettings(List.of(ROOT + " is not a block; it must be murmur { ... }"));
        }
        KnownKeys known = new KnownKeys(ROOT, reference.getObject(ROOT), TEMPLATE_BY_OPEN_BLOCK);
        if (!known.check(murmurBlock, problems)) {
            problems.throwIfAny();
        }
        Config overridden =
                EnvironmentOverrides.apply(complete, environment, settablePaths(complete, known.paths()), problems);
        DerivedValues values = new DerivedValues(overridden, reference);
        MemoryPlan memory = MemoryDefaults.fill(values, environment, machine, problems);
        int chosenCores = ConfigReader.of(overridden, reference, problems).integer(CORES, 0, CORES_MAX);
        int cores = chosenCores == 0 ? machine.cores() : Math.min(chosenCores, machine.cores());
        ThreadDefaults.fill(values, cores, memory);
        return new Complete(DependentDefaults.fill(values.config(), reference), memory);
    }

    /// Reads a file, and completes it for this machine. Most values are not validated.
    ///
    /// @throws BadSettings if the file cannot be read or has unknown keys
    public static Complete load(Path file, Map<String, String> environment) throws BadSettings {
        Problems problems = new Problems();
        Complete complete =
                complete(parse(file, environment).config(), environment, MachineSize.ofThisProcess(), problems);
        problems.throwIfAny();
        return complete;
    }

    /// Returns whether a value comes from `reference.conf`. An explicitly configured value is not a default, even if
    /// it is equal to the default.
    static boolean isDefault(Config reference, String key, ConfigValue value) {
        return reference.hasPath(key) && reference.getValue(key).origin().equals(value.origin());
    }

    /// Returns the keys that `config` may set, in ascending order. Some of them may have no value.
    static List<String> keysOf(Config config) {
        KnownKeys known = new KnownKeys(ROOT, reference().getObject(ROOT), TEMPLATE_BY_OPEN_BLOCK);
        return settablePaths(config, known.paths()).stream().sorted().toList();
    }

    /// Returns the keys of `reference.conf`, plus the corresponding keys for each namespace, database and user.
    private static List<String> settablePaths(Config config, List<String> known) {
        List<String> paths = new ArrayList<>(known);
        TEMPLATE_BY_OPEN_BLOCK.forEach((block, templateName) -> {
            String templatePrefix = block + "." + templateName + ".";
            for (String name : config.getObject(block).keySet()) {
                String prefix = block + "." + ConfigUtil.joinPath(name) + ".";
                known.stream()
                        .filter(path -> path.startsWith(templatePrefix))
                        .map(path -> prefix + path.substring(templatePrefix.length()))
                        .filter(path -> !paths.contains(path))
                        .forEach(paths::add);
            }
        });
        return paths;
    }
}
