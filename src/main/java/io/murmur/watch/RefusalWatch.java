package io.murmur.watch;

import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.RefusalWarnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Logs the commands that leaderless namespaces refuse, each at most once an hour. Only one thread at a time may call
/// [#check].
public final class RefusalWatch {

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final long REPEAT_NANOS = Duration.ofHours(1).toNanos();

    private record Topic(String namespace, String command, Remedy remedy) {}

    private final Consumer<String> log;
    private final Map<Topic, Long> loggedNanosByTopic = new HashMap<>();

    public RefusalWatch(Consumer<String> log) {
        this.log = log;
    }

    /// Logs those of the recent refusals that were not logged in the last hour.
    public void check(List<RefusedCommand> recent, long nowNanos) {
        loggedNanosByTopic.values().removeIf(loggedNanos -> nowNanos - loggedNanos >= REPEAT_NANOS);
        List<NodeStatus.Refused> due = new ArrayList<>();
        for (RefusedCommand refused : recent) {
            var topic = new Topic(refused.namespace(), refused.command(), refused.remedy());
            if (loggedNanosByTopic.putIfAbsent(topic, nowNanos) == null) {
                due.add(NodeStatus.Refused.of(refused));
            }
        }
        RefusalWarnings.of(due).forEach(log);
    }
}
