package io.murmur.server.http.status;

import io.murmur.cluster.namespace.SizeSummary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of [NodeStatus] with the sizes of namespaces and databases. They are this node's estimates for the whole
/// cluster, so the reports of several nodes must not be added up.
///
/// @param databases the databases that are in use or have a limit
/// @param tombstones the deleted keys that this node still stores
public record Sizes(List<Size> namespaces, List<Size> databases, long tombstones) {

    /// The figures of a namespace or a database. The counters are sums over the reachable nodes, each since its start.
    ///
    /// @param name the name of the namespace, or the number of the database
    /// @param bytes the bytes of names and values, counted once for all replicas
    /// @param limit null if there is no limit
    /// @param refusals the commands that got the error `OOM`
    public record Size(
            String name,
            long keys,
            long bytes,
            @Nullable Limit limit,
            long evictions,
            long refusals,
            long hits,
            long misses) {}

    /// A size limit and its state.
    ///
    /// @param whenFull `refuse`, `evict` or `evict-expiring`
    /// @param state [#OK], [#NEARLY_FULL] or [#REFUSING]. A cache that evicts keys at its limit is `ok`.
    public record Limit(long bytes, String whenFull, String state) {

        public static final String OK = "ok";
        public static final String NEARLY_FULL = "nearly-full";
        public static final String REFUSING = "refusing";
    }

    /// A limit is nearly full when keys that it cannot evict take this share of it. The alert rules use the same value.
    private static final double NEARLY_FULL_SHARE = 0.8;

    public Sizes {
        namespaces = List.copyOf(namespaces);
        databases = List.copyOf(databases);
    }

    public static Sizes of(SizeSummary summary, long tombstones) {
        return new Sizes(
                summary.namespaces().stream().map(Sizes::describe).toList(),
                summary.databases().stream().map(Sizes::describe).toList(),
                tombstones);
    }

    private static Size describe(SizeSummary.Total total) {
        return new Size(
                total.name(),
                total.usage().keys(),
                total.usage().bytes(),
                total.limit().isSet() ? describeLimit(total) : null,
                total.cluster().evictions(),
                total.cluster().refusals(),
                total.cluster().hits(),
                total.cluster().misses());
    }

    private static Limit describeLimit(SizeSummary.Total total) {
        long bytesMax = total.limit().bytesMax();
        String state = Limit.OK;
        if (total.isRefusing()) {
            state = Limit.REFUSING;
        } else if (total.unevictableBytes() >= NEARLY_FULL_SHARE * bytesMax) {
            state = Limit.NEARLY_FULL;
        }
        return new Limit(bytesMax, total.whenFull().settingName(), state);
    }
}
