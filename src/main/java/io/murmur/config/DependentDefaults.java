package io.murmur.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import java.util.function.LongUnaryOperator;

/// Computes the defaults that depend on other settings. Without them, a change of one setting would be rejected until
/// the operator also changed a second one. An explicitly configured value is never replaced.
final class DependentDefaults {

    private static final String NAMESPACES = "murmur.namespaces";
    private static final String DEFAULT = "default";
    private static final String PASSIVE = "passive";
    private static final String WRITE_QUORUM = "write-quorum";
    private static final String READ_QUORUM = "read-quorum";
    private static final int HEARTBEATS_UNTIL_UNREACHABLE = 6;
    private static final long MEMTABLE_BYTES_MIN = 4L << 20;
    /// The time that a shutdown needs in addition to the time for clients.
    private static final long SHUTDOWN_MARGIN_MILLIS = 4_000;

    private final Config reference;
    private Config config;

    private DependentDefaults(Config config, Config reference) {
        this.config = config;
        this.reference = reference;
    }

    /// Returns `config` with the dependent defaults filled in.
    ///
    /// @param config a configuration that has every key of `reference`
    static Config fill(Config config, Config reference) {
        DependentDefaults defaults = new DependentDefaults(config, reference);
        defaults.fillQuorums();
        defaults.fillLimits();
        return defaults.config;
    }

    private void fillLimits() {
        fillSize(
                "murmur.storage.memtables",
                "murmur.storage.cache",
                defaultValue -> Math.clamp(size("storage.cache") / 2, MEMTABLE_BYTES_MIN, defaultValue));
        fillMillis(
                "murmur.membership.unreachable-after",
                "murmur.membership.heartbeat-interval",
                defaultValue ->
                        Math.max(defaultValue, HEARTBEATS_UNTIL_UNREACHABLE * millis("membership.heartbeat-interval")));
        fillMillis(
                "murmur.formation.round-max",
                "murmur.formation.round-min",
                defaultValue -> Math.max(defaultValue, millis("formation.round-min")));
        fillMillis(
                "murmur.shutdown.limit",
                "murmur.shutdown.leave and murmur.shutdown.drain",
                defaultValue -> Math.max(
                        defaultValue, millis("shutdown.leave") + millis("shutdown.drain") + SHUTDOWN_MARGIN_MILLIS));
    }

    private long millis(String key) {
        return Durations.millisAt(config, ConfigurationFile.ROOT + "." + key);
    }

    private long size(String key) {
        return config.getMemorySize(ConfigurationFile.ROOT + "." + key).toBytes();
    }

    private void fillMillis(String key, String dependsOn, LongUnaryOperator formula) {
        long defaultValue = reference.getDuration(key).toMillis();
        fill(key, dependsOn, defaultValue, formula, true);
    }

    private void fillSize(String key, String dependsOn, LongUnaryOperator formula) {
        fill(key, dependsOn, reference.getMemorySize(key).toBytes(), formula, false);
    }

    private void fill(String key, String dependsOn, long defaultValue, LongUnaryOperator formula, boolean isDuration) {
        if (isSet(key)) {
            return;
        }
        try {
            long value = formula.applyAsLong(defaultValue);
            if (value != defaultValue) {
                set(key, isDuration ? Units.duration(value) : Units.size(value), "it follows " + dependsOn);
            }
        } catch (ConfigException invalid) {
            // The setting that this default depends on is invalid. The reader of that setting reports the problem.
            return;
        }
    }

    /// Fills in the quorums that depend on the protocol. A passive write is durable on only one replica when it is
    /// acknowledged, so both quorums of a passive namespace default to 1. A namespace that explicitly sets its
    /// write quorum to 1 keeps the normal default for its read quorum, for compatibility with earlier versions.
    private void fillQuorums() {
        boolean passiveByDefault = isPassive(DEFAULT);
        boolean defaultSetsWriteQuorum = isSet(pathOf(DEFAULT, WRITE_QUORUM));
        boolean defaultSetsReadQuorum = isSet(pathOf(DEFAULT, READ_QUORUM));
        boolean defaultWriteQuorumIsOne = defaultSetsWriteQuorum && "1".equals(textAt(pathOf(DEFAULT, WRITE_QUORUM)));
        for (String name : config.getObject(NAMESPACES).keySet()) {
            boolean isPassive = config.hasPath(pathOf(name, "protocol")) ? isPassive(name) : passiveByDefault;
            // Skip a namespace that sets its own write quorum, or inherits a suitable one from the default namespace.
            // A passive namespace can inherit an explicit 1. Any other namespace can inherit every write quorum
            // except the implicit 1 of a passive default namespace.
            if (isSet(pathOf(name, WRITE_QUORUM))
                    || (isPassive ? defaultWriteQuorumIsOne : defaultSetsWriteQuorum || !passiveByDefault)) {
                continue;
            }
            String quorum = isPassive ? "1" : "majority";
            String reason = "it follows " + pathOf(name, "protocol");
            set(pathOf(name, WRITE_QUORUM), quorum, reason);
            if (!defaultSetsReadQuorum && !isSet(pathOf(name, READ_QUORUM))) {
                set(pathOf(name, READ_QUORUM), quorum, reason);
            }
        }
    }

    private boolean isPassive(String namespace) {
        return PASSIVE.equals(textAt(pathOf(namespace, "protocol")));
    }

    private static String pathOf(String namespace, String key) {
        return NAMESPACES + "." + ConfigUtil.joinPath(namespace, key);
    }

    private String textAt(String path) {
        return config.hasPath(path) ? config.getValue(path).unwrapped().toString() : "";
    }

    private boolean isSet(String key) {
        return config.hasPath(key) && !ConfigurationFile.isDefault(reference, key, config.getValue(key));
    }

    private void set(String key, String value, String reason) {
        config = config.withValue(key, ConfigValueFactory.fromAnyRef(value, DerivedValues.ORIGIN_PREFIX + reason));
    }
}
