package io.murmur.server.redis.admin;

import io.murmur.cluster.load.TunedSetting;
import io.murmur.machine.ByteRate;
import io.murmur.resp.CommandError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The settings that `CONFIG SET` changes on one node, until that node restarts. Thread-safe.
public final class LiveSettings implements ByteRate {

    /// The value that returns a setting to that of the configuration file.
    public static final String CONFIGURED = "default";

    private static final long RATE_MIN = 1L << 10;
    private static final long RATE_MAX = 1L << 40;
    private static final List<String> LEVELS = List.of("error", "warn", "info", "debug", "trace");
    private static final Map<String, String> REDIS_LEVELS =
            Map.of("warning", "warn", "notice", "info", "verbose", "debug");

    /// @param slowMicros as in Redis, -1 switches the slow log off
    private record Values(long rate, String level, long slowMicros) {}

    private final Values configured;
    private final Consumer<String> applyLevel;
    private volatile Values current;

    /// Begins with the values of the configuration.
    public LiveSettings(long repairBytesPerSecond, long slowMillis, String level, Consumer<String> applyLevel) {
        this.configured = new Values(
                repairBytesPerSecond, level.toLowerCase(Locale.ROOT), TimeUnit.MILLISECONDS.toMicros(slowMillis));
        this.applyLevel = applyLevel;
        this.current = configured;
    }

    /// Returns the limit on the bytes that this node fetches to repair, fill and move replicas.
    @Override
    public long perSecond() {
        return current.rate();
    }

    @Override
    public boolean isTuned() {
        return current.rate() != configured.rate();
    }

    /// Returns the settings whose values differ from the configuration.
    public List<TunedSetting> tuned() {
        Values values = current;
        return TunedSetting.NAMES.stream()
                .map(name -> new TunedSetting(name, textOf(values, name), textOf(configured, name)))
                .filter(setting -> !setting.value().equals(setting.configured()))
                .toList();
    }

    public long slowNanos() {
        long micros = current.slowMicros();
        return micros < 0 ? Long.MAX_VALUE : TimeUnit.MICROSECONDS.toNanos(micros);
    }

    /// Returns the value of one of [TunedSetting#NAMES].
    String get(String name) {
        return textOf(current, name);
    }

    private static String textOf(Values values, String name) {
        return name.equals(TunedSetting.LOG_LEVEL)
                ? values.level()
                : Long.toString(name.equals(TunedSetting.REPAIR_RATE) ? values.rate() : values.slowMicros());
    }

    /// Applies all changes, or none. Their keys must be among [TunedSetting#NAMES].
    ///
    /// @throws CommandError if a value is not valid
    synchronized void set(Map<String, String> changes) {
        UnaryOperator<String> valueOf = name -> {
            String text = changes.getOrDefault(name, get(name)).toLowerCase(Locale.ROOT);
            return text.equals(CONFIGURED) ? textOf(configured, name) : text;
        };
        String level =
                REDIS_LEVELS.getOrDefault(valueOf.apply(TunedSetting.LOG_LEVEL), valueOf.apply(TunedSetting.LOG_LEVEL));
        if (!LEVELS.contains(level)) {
            throw invalid(TunedSetting.LOG_LEVEL, "one of " + String.join(", ", LEVELS));
        }
        current = new Values(
                number(TunedSetting.REPAIR_RATE, valueOf.apply(TunedSetting.REPAIR_RATE), RATE_MIN, RATE_MAX),
                level,
                number(TunedSetting.SLOW_THRESHOLD, valueOf.apply(TunedSetting.SLOW_THRESHOLD), -1, Long.MAX_VALUE));
        if (changes.containsKey(TunedSetting.LOG_LEVEL)) {
            applyLevel.accept(level);
        }
    }

    private static long number(String name, String text, long min, long max) {
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            throw invalid(
                    name,
                    "a whole number of " + (name.equals(TunedSetting.REPAIR_RATE) ? "bytes" : "microseconds")
                            + ", without a unit");
        }
        throw invalid(name, "between " + min + " and " + max + " inclusive");
    }

    private static CommandError invalid(String name, String allowed) {
        return new CommandError(
                "CONFIG SET failed (possibly related to argument '" + name + "') - argument must be " + allowed);
    }
}
