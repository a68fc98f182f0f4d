package io.murmur.server.http.status;

import io.murmur.cluster.load.TunedSetting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Describes the settings that `murmur tune` changes, for that command, `murmur status` and the dashboard.
public final class TuneTexts {

    private static final double MICROS_PER_SECOND = 1e6;

    private TuneTexts() {}

    /// Returns one warning for each changed value. It names all nodes that have this value.
    ///
    /// @param tuned the changed settings, by the name of their node
    public static List<String> warningsOf(Map<String, List<TunedSetting>> tuned) {
        Map<TunedSetting, List<String>> nodesBySetting = new LinkedHashMap<>();
        new TreeMap<>(tuned)
                .forEach((node, settings) -> settings.forEach(setting -> nodesBySetting
                        .computeIfAbsent(setting, _ -> new ArrayList<>())
                        .add(node)));
        return nodesBySetting.entrySet().stream()
                .map(entry -> warningOf(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static String warningOf(TunedSetting setting, List<String> nodes) {
        return "the " + title(setting.name()) + " of " + Texts.joinWithAnd(nodes) + " is tuned to "
                + value(setting.name(), setting.value()) + "; murmur tune --reset restores the configured "
                + value(setting.name(), setting.configured());
    }

    private static String title(String name) {
        return switch (name) {
            case TunedSetting.REPAIR_RATE -> "repair rate";
            case TunedSetting.LOG_LEVEL -> "log level";
            case TunedSetting.SLOW_THRESHOLD -> "slow threshold";
            default -> "setting " + name;
        };
    }

    /// Formats a value of `CONFIG GET` with its unit.
    public static String value(String name, String value) {
        return switch (name) {
            case TunedSetting.REPAIR_RATE -> Texts.bytes(Long.parseLong(value)) + "/s";
            case TunedSetting.SLOW_THRESHOLD ->
                value.startsWith("-") ? "off" : Texts.seconds(Long.parseLong(value) / MICROS_PER_SECOND);
            default -> value;
        };
    }
}
