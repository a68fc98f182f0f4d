package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.regex.Pattern;

/// Reads the durations of a configuration. Beside the units of HOCON it accepts `min`, which Murmur prints.
final class Durations {

    private static final Pattern MIN = Pattern.compile("(?<=[\\d\\s])mins?$");
    private static final Pattern NUMBER = Pattern.compile(".*[\\d.]");

    private Durations() {}

    /// Returns the duration at a path in milliseconds.
    ///
    /// @throws com.typesafe.config.ConfigException if the value is missing or is not a duration
    static long millisAt(Config config, String path) {
        String text = MIN.matcher(config.getString(path).strip()).replaceFirst("m");
        return ConfigValueFactory.fromAnyRef(text)
                .atKey("value")
                .getDuration("value")
                .toMillis();
    }

    /// Returns whether the duration at a path is only a number, and so counts as milliseconds.
    static boolean lacksUnit(Config config, String path) {
        return NUMBER.matcher(config.getString(path).strip()).matches();
    }
}
