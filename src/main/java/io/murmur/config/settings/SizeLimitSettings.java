package io.murmur.config.settings;

import com.typesafe.config.ConfigValue;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.config.ConfigReader;
import io.murmur.config.RedisNames;
import io.murmur.config.Sizes;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Reads and writes the settings `size-max` and `when-full` of namespaces and numbered databases.
final class SizeLimitSettings {

    static final String SIZE_MAX = SettingsText.SIZE_MAX;
    static final String WHEN_FULL = SettingsText.WHEN_FULL;
    static final List<String> KEYS = List.of(SIZE_MAX, WHEN_FULL);

    /// The names of the blocks below `murmur.databases`.
    static final List<String> DATABASE_NAMES =
            IntStream.range(0, Key.DATABASES).mapToObj(Integer::toString).toList();

    static final String DATABASE_RANGE = "the databases have the numbers 0 to " + (Key.DATABASES - 1);

    /// A smaller number was probably meant as megabytes or as a number of keys.
    private static final long BYTES_MIN = 64L << 10;

    private static final long BYTES_MAX = 1L << 50;
    private static final String UNLIMITED = SettingsText.defaultOf(SIZE_MAX);
    private static final String ALLOWED_SIZES = UNLIMITED + " or a size from 64 KiB to 1 PiB, such as 512MiB or 2GiB."
            + " Units are case-sensitive, so write Redis's 2gb as 2GiB."
            + " A number without a unit counts bytes, and GB and MB are powers of 1000";

    private SizeLimitSettings() {}

    static SizeLimit readNamespace(ConfigReader namespaceConfig) {
        // Without a limit of its own, `refuse` still protects a namespace from the limits of databases.
        return read(namespaceConfig, List.of(WhenFull.AUTO, WhenFull.REFUSE));
    }

    /// Returns the limit of each database, in the order of their numbers.
    ///
    /// @param databasesConfig the settings below `murmur.databases`
    static List<SizeLimit> readDatabases(ConfigReader databasesConfig) {
        return DATABASE_NAMES.stream()
                .map(name -> read(databasesConfig.at(name), List.of(WhenFull.AUTO)))
                .toList();
    }

    /// Reports each block below `murmur.databases` whose name is not the number of a database.
    static void checkDatabaseNames(ConfigReader databasesConfig) {
        databasesConfig.blockNames().stream()
                .filter(name -> !DATABASE_NAMES.contains(name))
                .forEach(name -> databasesConfig
                        .problems()
                        .add(databasesConfig.pathOf(name) + " is not a database; " + DATABASE_RANGE));
    }

    /// @param allowedWithoutSize the values of `when-full` that do not need a `size-max`
    private static SizeLimit read(ConfigReader config, List<WhenFull> allowedWithoutSize) {
        int problemsBefore = config.problems().count();
        long bytesMax = config.valueOf(SIZE_MAX) == null
                ? 0
                : config.sizeOrKeyword(UNLIMITED, 0, SIZE_MAX, BYTES_MIN, BYTES_MAX, ALLOWED_SIZES);
        WhenFull whenFull = readWhenFull(config);
        if (bytesMax == 0
                && !allowedWithoutSize.contains(whenFull)
                && config.problems().count() == problemsBefore) {
            config.problems()
                    .add(config.pathOf(WHEN_FULL) + " is " + whenFull.settingName() + ", which needs a limit; also set "
                            + SIZE_MAX + ", for example to 2GiB");
        }
        return new SizeLimit(bytesMax, whenFull);
    }

    private static WhenFull readWhenFull(ConfigReader config) {
        ConfigValue value = config.valueOf(WHEN_FULL);
        if (value == null) {
            return WhenFull.AUTO;
        }
        String word = String.valueOf(value.unwrapped());
        for (WhenFull whenFull : WhenFull.values()) {
            if (whenFull.settingName().equals(word)) {
                return whenFull;
            }
        }
        String closest = RedisNames.whenFullFor(word);
        config.reject(
                WHEN_FULL,
                "one of auto, refuse, evict, evict-expiring"
                        + (closest == null ? "" : ". For Redis's " + word + ", use " + closest));
        return WhenFull.AUTO;
    }

    /// Resets `when-full` in `values` if a plan removes the limit and does not mention that setting.
    ///
    /// @param given the settings of the plan
    /// @param keptWithoutSize the value that stays
    static void resetWhenFullIfUnlimited(
            Map<String, String> values, Map<String, String> given, WhenFull keptWithoutSize) {
        if (UNLIMITED.equals(given.get(SIZE_MAX))
                && !given.containsKey(WHEN_FULL)
                && !keptWithoutSize.settingName().equals(values.get(WHEN_FULL))) {
            values.put(WHEN_FULL, WhenFull.AUTO.settingName());
        }
    }

    /// Returns the values as the cluster stores them, by key. Default values are omitted, so that earlier versions
    /// can read the settings of a cluster without limits.
    static Map<String, String> storedValuesOf(SizeLimit limit) {
        Map<String, String> values = new LinkedHashMap<>();
        if (limit.isSet()) {
            values.put(SIZE_MAX, Sizes.exactWord(limit.bytesMax()));
        }
        if (limit.whenFull() != WhenFull.AUTO) {
            values.put(WHEN_FULL, limit.whenFull().settingName());
        }
        return values;
    }

    /// Returns the entries of the settings text for the databases that have a limit, each after a space.
    static String toSettingsText(List<SizeLimit> databaseLimits) {
        return IntStream.range(0, databaseLimits.size())
                .filter(database -> databaseLimits.get(database).isSet())
                .mapToObj(database -> storedValuesOf(databaseLimits.get(database)).entrySet().stream()
                        .map(setting -> setting.getKey() + "=" + setting.getValue())
                        .collect(Collectors.joining(",", " " + SettingsText.DATABASE_PREFIX + database + "{", "}")))
                .collect(Collectors.joining());
    }
}
