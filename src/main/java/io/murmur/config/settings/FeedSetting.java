package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.namespace.Retention;
import io.murmur.config.ConfigReader;
import io.murmur.config.Sizes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Reads and stores the settings `changes` and `changes-max` of a namespace.
final class FeedSetting {

    static final List<String> KEYS = List.of(SettingsText.CHANGES, SettingsText.CHANGES_MAX);

    private static final long MILLIS_MIN = 1_000;
    private static final long MILLIS_MAX = TimeUnit.DAYS.toMillis(366);
    private static final long BYTES_MIN = 64L << 10;
    private static final long BYTES_MAX = 1L << 50;

    private FeedSetting() {}

    static Retention read(ConfigReader namespaceConfig, ReplicationProtocol protocol) {
        var retention = new Retention(
                namespaceConfig.millisOrKeyword(
                        SettingsText.defaultOf(SettingsText.CHANGES), 0, SettingsText.CHANGES, MILLIS_MIN, MILLIS_MAX),
                namespaceConfig.size(SettingsText.CHANGES_MAX, BYTES_MIN, BYTES_MAX));
        if (retention.isOn() && protocol != ReplicationProtocol.RAFT) {
            namespaceConfig
                    .problems()
                    .add(namespaceConfig.pathOf(SettingsText.CHANGES) + " needs protocol = raft, but the protocol is "
                            + protocol.settingName() + ", which has no change feed yet");
            return Retention.OFF;
        }
        return retention;
    }

    static Map<String, String> storedValuesOf(Retention retention) {
        Map<String, String> values = new LinkedHashMap<>();
        if (retention.isOn()) {
            values.put(SettingsText.CHANGES, retention.durationWord());
        }
        if (retention.bytesMax() != Retention.OFF.bytesMax()) {
            values.put(SettingsText.CHANGES_MAX, Sizes.exactWord(retention.bytesMax()));
        }
        return values;
    }

    static boolean isSet(Map<String, String> values) {
        return KEYS.stream().anyMatch(key -> !SettingsText.defaultOf(key).equals(values.get(key)));
    }
}
