package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.Locality;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.config.ConfigReader;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads and writes the settings `leaders`, `reads` and `max-staleness` of a namespace.
final class LocalitySettings {

    static final String LEADERS = SettingsText.LEADERS;
    static final String READS = "reads";
    static final String MAX_STALENESS = "max-staleness";
    static final List<String> KEYS = List.of(LEADERS, READS, MAX_STALENESS);

    private static final int LEADERS_MAX = 16;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,255}");
    private static final long STALENESS_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);
    private static final String STALE = "stale";
    private static final Map<String, Boolean> READ_MODES =
            Collections.unmodifiableMap(new TreeMap<>(Map.of(SettingsText.defaultOf(READS), false, STALE, true)));

    private LocalitySettings() {}

    /// Returns whether a protocol has the setting `key`. Namespaces with other protocols do not inherit it from the
    /// default namespace.
    static boolean applies(String key, @Nullable Object protocol) {
        return ReplicationProtocol.RAFT.settingName().equals(protocol)
                || (key.equals(LEADERS)
                        && ReplicationProtocol.PAXOS.settingName().equals(protocol));
    }

    static Locality read(ConfigReader namespaceConfig, ReplicationProtocol protocol) {
        Locality locality = new Locality(
                readLeaders(namespaceConfig),
                namespaceConfig.choice(READS, READ_MODES),
                readMaxStalenessMillis(namespaceConfig));
        for (String key : storedValuesOf(locality).keySet()) {
            if (!applies(key, protocol.settingName())) {
                namespaceConfig
                        .problems()
                        .add(namespaceConfig.pathOf(key) + " needs protocol = "
                                + (key.equals(LEADERS) ? "raft or paxos" : "raft") + ", but the protocol is "
                                + protocol.settingName());
            }
        }
        return locality;
    }

    private static List<String> readLeaders(ConfigReader namespaceConfig) {
        String allowed = "a list of at most " + LEADERS_MAX + " different zones or node names, which consist of"
                + " letters, digits, dots, dashes and underscores";
        List<String> names = namespaceConfig.texts(LEADERS, allowed);
        if (names.size() > LEADERS_MAX
                || names.stream().distinct().count() < names.size()
                || !names.stream().allMatch(NAME.asMatchPredicate())) {
            namespaceConfig.reject(LEADERS, allowed);
            return List.of();
        }
        return names;
    }

    private static long readMaxStalenessMillis(ConfigReader namespaceConfig) {
        return namespaceConfig.millisOrKeyword(
                SettingsText.defaultOf(MAX_STALENESS), 0, MAX_STALENESS, 1, STALENESS_MILLIS_MAX);
    }

    /// Returns the values as the cluster stores them, by key. Default values are omitted, so that earlier versions
    /// can read the settings of a namespace that does not use these keys.
    static Map<String, String> storedValuesOf(Locality locality) {
        Map<String, String> values = new LinkedHashMap<>();
        if (!locality.leaders().isEmpty()) {
            values.put(LEADERS, String.join(SettingsText.LIST_SEPARATOR, locality.leaders()));
        }
        if (locality.readsStale()) {
            values.put(READS, STALE);
        }
        if (locality.maxStalenessMillis() > 0) {
            values.put(MAX_STALENESS, locality.maxStalenessMillis() + "ms");
        }
        return values;
    }
}
