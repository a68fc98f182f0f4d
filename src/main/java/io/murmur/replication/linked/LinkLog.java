package io.murmur.replication.linked;

import io.murmur.cluster.linked.LinkFault;
import io.murmur.cluster.linked.LinkHealth;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Now;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when a link goes down or comes up, and why it stays down. Not thread-safe.
final class LinkLog {

    /// Released log filters match this name.
    private static final Logger LOG = LoggerFactory.getLogger(LinkHost.class);

    /// While a link is down, a further reason is logged only if it lasts this long. The others are steps of connecting.
    private static final long LASTING_MILLIS = 4_000;

    /// @param text empty if the link is up
    private record Reason(String text, Now since) {}

    private final Map<ClusterId, Reason> current = new HashMap<>();
    private final Map<ClusterId, String> logged = new HashMap<>();

    void record(LinkHealth link, Now now) {
        ClusterId cluster = link.link().cluster();
        LinkFault fault = link.fault();
        String text = fault == null ? "" : fault.text();
        Reason reason = current.merge(
                cluster, new Reason(text, now), (last, next) -> last.text().equals(text) ? last : next);
        String earlier = logged.get(cluster);
        boolean isDue = fault == null
                || "".equals(earlier)
                || now.hasReached(reason.since().nanosAfterMillis(LASTING_MILLIS));
        if (!isDue || text.equals(earlier)) {
            return;
        }

        logged.put(cluster, text);
        if (fault == null) {
            LOG.info("The link {} is up", link.link().name());
        } else {
            LOG.warn("The link {} is down: {}", link.link().name(), text);
        }
    }
}
