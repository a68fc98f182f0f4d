package io.murmur.watch;

import io.murmur.server.http.status.SizeWarning;
import io.murmur.server.http.status.Sizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Logs the warnings about size limits and tombstones. A queue at its limit can fill and drain many times a minute, so
/// each problem is logged at most once an hour. Only one thread at a time may call [#check].
public final class SizeWatch {

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final long REPEAT_NANOS = Duration.ofHours(1).toNanos();

    private final String node;
    private final Consumer<String> log;
    private final Map<String, Long> loggedNanosByTopic = new TreeMap<>();

    /// @param node the name of this node
    public SizeWatch(String node, Consumer<String> log) {
        this.node = node;
        this.log = log;
    }

    public void check(Sizes sizes, long nowNanos) {
        loggedNanosByTopic.values().removeIf(loggedNanos -> nowNanos - loggedNanos >= REPEAT_NANOS);
        List<SizeWarning> warnings = new ArrayList<>(SizeWarning.ofLimits(sizes));
        SizeWarning tombstones = SizeWarning.ofTombstones(node, sizes);
        if (tombstones != null) {
            warnings.add(tombstones);
        }
        for (SizeWarning warning : warnings) {
            if (loggedNanosByTopic.putIfAbsent(warning.topic(), nowNanos) == null) {
                log.accept(warning.text());
            }
        }
    }
}
