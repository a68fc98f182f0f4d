package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.config.ConfigReader;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// Reads and writes the setting `conditions` of a namespace.
final class ConditionsSetting {

    static final String KEY = SettingsText.CONDITIONS;
    static final String OFF = SettingsText.defaultOf(KEY);

    /// Follows the path of a namespace that has the setting.
    static final String WARNING =
            ": lock libraries run but are unsafe, since conditions is best-effort: two clients can"
                    + " both win SET NX or pop the same element around network partitions, restarts and moves";

    private static final Map<String, Boolean> VALUES =
            Collections.unmodifiableMap(new TreeMap<>(Map.of(OFF, false, SettingsText.BEST_EFFORT, true)));

    private ConditionsSetting() {}

    /// Returns whether the protocol of this name has the setting.
    static boolean applies(String protocol) {
        return ReplicationProtocol.ACTIVE.settingName().equals(protocol)
                || ReplicationProtocol.PASSIVE.settingName().equals(protocol);
    }

    /// Returns whether the namespace has `conditions = best-effort`.
    static boolean read(ConfigReader namespaceConfig, ReplicationProtocol protocol) {
        boolean isBestEffort = namespaceConfig.choice(KEY, VALUES);
        if (isBestEffort && !applies(protocol.settingName())) {
            namespaceConfig
                    .problems()
                    .add(namespaceConfig.pathOf(KEY) + " needs protocol = active or passive, but the protocol is "
                            + protocol.settingName() + ", which has exact conditions without any setting");
            return false;
        }
        return isBestEffort;
    }

    /// Returns the value as the cluster stores it, by key. The default is omitted, so that earlier versions can read
    /// the settings of a namespace that does not use this key.
    static Map<String, String> storedValuesOf(boolean isBestEffort) {
        return isBestEffort ? Map.of(KEY, SettingsText.BEST_EFFORT) : Map.of();
    }
}
