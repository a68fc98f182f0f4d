package io.murmur.machine.trace;

import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Statistics of the recent client commands on one node, for the dashboard. Immutable.
///
/// @param seconds the length of the sampled period; 0 if sampling has only just begun
/// @param hotKeys the most used keys, most frequent first
/// @param slowCommands the slow commands, newest first; they can be older than the period
/// @param medians the median latencies; they can cover more time than the period
public record Activity(
        double seconds, List<Load> loads, List<HotKey> hotKeys, List<SlowCommand> slowCommands, List<Median> medians) {

    /// The activity of a node that does not serve yet.
    public static final Activity NONE = new Activity(0, List.of(), List.of(), List.of(), List.of());

    public Activity {
        loads = List.copyOf(loads);
        hotKeys = List.copyOf(hotKeys);
        slowCommands = List.copyOf(slowCommands);
        medians = List.copyOf(medians);
    }

    /// A latency, divided into its [TimeKind]s.
    public record Delay(double networkSeconds, double processingSeconds, double waitingSeconds) {

        public static final Delay ZERO = new Delay(0, 0, 0);

        private static final double NANOS_PER_SECOND = 1e9;

        public static Delay of(LatencyBreakdown latency) {
            return new Delay(
                    latency.nanosOf(TimeKind.NETWORK) / NANOS_PER_SECOND,
                    latency.nanosOf(TimeKind.PROCESSING) / NANOS_PER_SECOND,
                    latency.nanosOf(TimeKind.WAITING) / NANOS_PER_SECOND);
        }

        public double total() {
            return networkSeconds + processingSeconds + waitingSeconds;
        }

        /// Returns this delay plus `factor` times `other`.
        public Delay plus(Delay other, double factor) {
            return new Delay(
                    networkSeconds + factor * other.networkSeconds,
                    processingSeconds + factor * other.processingSeconds,
                    waitingSeconds + factor * other.waitingSeconds);
        }
    }

    /// The rate and latency of the reads or the writes of one namespace.
    ///
    /// @param namespace null for commands that name no key themselves, such as `EXEC`
    public record Load(
            @Nullable String namespace,
            boolean writes,
            double perSecond,
            double errorsPerSecond,
            Delay mean,
            double p99Seconds) {}

    /// The median latency of the recent reads or writes of one namespace. Failed commands are left out.
    public record Median(String namespace, boolean writes, double seconds, int samples) {}

    /// A key that was the first key of many commands.
    public record HotKey(Key key, String namespace, double readsPerSecond, double writesPerSecond) {}

    /// An entry of the slow log.
    ///
    /// @param longest the step that took the most time; null if there was none
    public record SlowCommand(
            long wallMillis,
            List<String> words,
            String client,
            Delay delay,
            @Nullable Span longest) {

        public SlowCommand {
            words = List.copyOf(words);
        }
    }
}
