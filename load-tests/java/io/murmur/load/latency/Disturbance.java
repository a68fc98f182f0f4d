package io.murmur.load.latency;

import java.util.Locale;

/// The work beside which `load-tests/run fairness` measures small requests, in the order in which it runs.
enum Disturbance {
    LOAD_HASH,
    LOAD_ZSET,
    BACKUP,
    FLUSH,
    RESTORE,
    EXPIRY;

    /// Returns the name on the command line and in the report.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
