package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/// Limits how often rejected heartbeats are logged. Within [#PAUSE_MILLIS], it allows one line for each node and
/// reason, and at most [#ENTRIES_MAX] lines in total, so that invented ids cannot fill the log.
final class RefusalLog {

    static final long PAUSE_MILLIS = 10_000;
    static final int ENTRIES_MAX = 128;

    private record Entry(NodeId node, HeartbeatVerdict.Reason reason) {}

    /// The time at which each rejection may be logged again, earliest first.
    private final Map<Entry, Long> silentUntilNanos = new LinkedHashMap<>();

    boolean shouldLog(NodeId node, HeartbeatVerdict.Reason reason, Now now) {
        Iterator<Long> deadlines = silentUntilNanos.values().iterator();
        while (deadlines.hasNext() && now.hasReached(deadlines.next())) {
            deadlines.remove();
        }
        return silentUntilNanos.size() < ENTRIES_MAX
                && silentUntilNanos.putIfAbsent(new Entry(node, reason), now.nanosAfterMillis(PAUSE_MILLIS)) == null;
    }
}
