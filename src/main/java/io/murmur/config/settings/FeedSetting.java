package io.murmur.config.settings;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.namespace.Retention;
import io.murmur.config.ConfigReader;
import io.murmur.config.Sizes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads and stores the settings `changes` and `changes-max` of a namespace.
final class FeedSetting {

    static final List<String> KEYS = List.of(SettingsText.CHANGES, SettingsText.CHANGES_MAX);

    private static final long MILLIS_MIN = 1_000;
    private static final long MILLIS_MAX = TimeUnit.DAYS.toMillis(366);
    private static final long BYTES_MIN = 64L << 10;
    private static final long BYTES_MAX = 1L << 50;
    private static final Pattern SUSPENDED = Pattern.compile(Retention.SUSPENDED_PREFIX + "([0-9]{1,12}(?:ms|[smhd]))");

    private FeedSetting() {}

    static Retention read(ConfigReader namespaceConfig, ReplicationProtocol protocol) {
        long suspendedMillis = suspendedMillisOf(namespaceConfig.valueOf(SettingsText.CHANGES));
        boolean isSuspended = suspendedMillis >= MILLIS_MIN && suspendedMillis <= MILLIS_MAX;
        var retention = new Retention(
                isSuspended
                        ? suspendedMillis
                        : namespaceConfig.millisOrKeyword(
                                SettingsText.defaultOf(SettingsText.CHANGES),
                                0,
                                SettingsText.CHANGES,
                                MILLIS_MIN,
                                MILLIS_MAX),
                namespaceConfig.size(SettingsText.CHANGES_MAX, BYTES_MIN, BYTES_MAX),
                isSuspended);
        if (retention.isRecorded() && protocol != ReplicationProtocol.RAFT) {
            namespaceConfig
                    .problems()
                    .add(namespaceConfig.pathOf(SettingsText.CHANGES) + " needs protocol = raft, but the protocol is "
                            + protocol.settingName() + ", which has no change feed yet");
            return Retention.OFF;
        }
        return retention;
    }

    /// Returns the duration in a value such as `suspended-24h`, or 0 for any other value.
    private static long suspendedMillisOf(@Nullable ConfigValue value) {
        Matcher matcher = SUSPENDED.matcher(value == null ? "" : String.valueOf(value.unwrapped()));
        return matcher.matches()
                ? ConfigFactory.parseMap(Map.of(SettingsText.CHANGES, matcher.group(1)))
                        .getDuration(SettingsText.CHANGES, TimeUnit.MILLISECONDS)
                : 0;
    }

    static Map<String, String> storedValuesOf(Retention retention) {
        Map<String, String> values = new LinkedHashMap<>();
        if (retention.isRecorded()) {
            values.put(SettingsText.CHANGES, retention.settingWord());
        }
        if (retention.bytesMax() != Retention.OFF.bytesMax()) {
            values.put(SettingsText.CHANGES_MAX, Sizes.exactWord(retention.bytesMax()));
        }
        return values;
    }

    static boolean isSet(Map<String, String> values) {
        return KEYS.stream().anyMatch(key -> !SettingsText.defaultOf(key).equals(values.get(key)));
    }

    static boolean isSuspended(Map<String, String> values) {
        return values.getOrDefault(SettingsText.CHANGES, "").startsWith(Retention.SUSPENDED_PREFIX);
    }
}
