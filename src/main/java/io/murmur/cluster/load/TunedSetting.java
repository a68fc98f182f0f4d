package io.murmur.cluster.load;

import java.util.List;

/// A setting that an operator has changed on a running node. Names and values are those of `CONFIG GET`.
///
/// @param configured the value to which the node returns when it restarts
public record TunedSetting(String name, String value, String configured) {

    public static final String REPAIR_RATE = "repair-bytes-per-second";
    public static final String LOG_LEVEL = "loglevel";
    public static final String SLOW_THRESHOLD = "slowlog-log-slower-than";
    public static final List<String> NAMES = List.of(REPAIR_RATE, LOG_LEVEL, SLOW_THRESHOLD);
}
