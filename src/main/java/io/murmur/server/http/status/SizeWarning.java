package io.murmur.server.http.status;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A warning about a size limit or about tombstones, for `murmur status`, the dashboard and the log.
///
/// @param topic names the problem without its figures, so it stays the same while the problem lasts
public record SizeWarning(String topic, String text) {

    /// The number of tombstones on one node that causes a warning. The alert rules use the same value.
    private static final long TOMBSTONES_MAX = 1_000_000;

    /// Returns the warnings about the limits, which are the same on every node.
    public static List<SizeWarning> ofLimits(Sizes sizes) {
        List<SizeWarning> warnings = new ArrayList<>();
        sizes.namespaces().forEach(size -> check("namespace " + size.name(), size, warnings));
        sizes.databases().forEach(size -> check("database " + size.name(), size, warnings));
        return warnings;
    }

    private static void check(String subject, Sizes.Size size, List<SizeWarning> warnings) {
        Sizes.Limit limit = size.limit();
        if (limit == null || limit.state().equals(Sizes.Limit.OK)) {
            return;
        }
        boolean evicts = !limit.whenFull().equals("refuse");
        String usage = "it has " + Texts.bytes(size.bytes()) + " of " + Texts.bytes(limit.bytes());
        String problem = limit.state().equals(Sizes.Limit.REFUSING)
                ? " is full and refuses writes: " + usage + (evicts ? ", and no key may be evicted" : "")
                : " will soon refuse writes: " + usage + (evicts ? ", mostly in keys that it may not evict" : "");
        warnings.add(new SizeWarning(
                subject + " " + limit.state(),
                subject + problem + "; delete keys, or raise the limit: run murmur plan " + subject
                        + " size-max=SIZE, and then murmur plan commit"));
    }

    /// Returns the warning about the tombstones of a node, or null if it has few.
    public static @Nullable SizeWarning ofTombstones(String node, Sizes sizes) {
        return sizes.tombstones() < TOMBSTONES_MAX
                ? null
                : new SizeWarning(
                        "tombstones",
                        node + " stores " + sizes.tombstones() + " tombstones of deleted or evicted keys;"
                                + " they use disk space until all replicas are up and have them");
    }
}
