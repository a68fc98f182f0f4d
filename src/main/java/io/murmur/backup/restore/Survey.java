package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.fit.FitReport;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.TextTable;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The first pass of a restore. It checks each selected key and fence, and counts what the restore would do, without
/// writing. A fence is the highest fencing token that a key has seen.
final class Survey {

    /// A namespace of the backup, and a namespace of the cluster that some of its keys go to.
    private record Route(ClusterState.Namespace from, TargetNamespace to) {}

    private final TargetCluster cluster;
    private final FitReport report;
    /// The number of keys that would be loaded, for each route.
    private final Map<Route, Long> keyCountByRoute = new LinkedHashMap<>();
    private final Set<ClusterState.Namespace> namespacesWithFences = new HashSet<>();
    private long keyCount;
    private long fenceCount;

    Survey(TargetCluster cluster, FitReport report) {
        this.cluster = cluster;
        this.report = report;
    }

    /// Checks and counts a key, and returns whether it would be loaded.
    boolean add(ClusterState.Namespace source, DumpedKey key) throws CommandFailed, InterruptedException {
        keyCount++;
        boolean isLoaded = report.check(key, source.protocol());
        // Record the route even if the key is not loaded, so that its namespace counts as having keys.
        keyCountByRoute.merge(new Route(source, cluster.namespaceOf(key.key())), isLoaded ? 1L : 0L, Long::sum);
        return isLoaded;
    }

    /// Returns whether a key that was passed to [#add] fits into the cluster.
    boolean fits(ClusterState.Namespace source, DumpedKey key) throws CommandFailed, InterruptedException {
        return report.fits(key, source.protocol());
    }

    void addFence(ClusterState.Namespace source, DumpedKey fence) {
        namespacesWithFences.add(source);
        if (canRestoreFence(fence)) {
            fenceCount++;
        } else {
            report.addDifferent(
                    "a fence that is lost, because its namespace is leaderless or its database is off",
                    fence.key().toString());
        }
    }

    boolean canRestoreFence(DumpedKey fence) {
        return !cluster.namespaceOf(fence.key()).isLeaderless() && fence.key().database() < cluster.databases();
    }

    /// Returns the number of fences that would be restored.
    long fenceCount() {
        return fenceCount;
    }

    long keyCount() {
        return keyCount;
    }

    long expiredCount() {
        return report.expiredCount();
    }

    long unfitCount() {
        return report.unfit().count();
    }

    /// Returns whether any selected key or fence comes from this namespace.
    boolean hasKeysOf(ClusterState.Namespace source) {
        return namespacesWithFences.contains(source)
                || keyCountByRoute.keySet().stream()
                        .anyMatch(route -> route.from().equals(source));
    }

    void print(PrintWriter out) {
        TextTable table = new TextTable();
        table.row(List.of("FROM NAMESPACE", "TO NAMESPACE", "KEYS"));
        keyCountByRoute.forEach((route, count) -> table.row(List.of(
                route.from().name() + " (" + route.from().protocol() + ")",
                route.to().name() + " (" + route.to().protocol() + ")",
                count.toString())));
        out.print(table.text());
        if (fenceCount > 0) {
            out.println("Fences to restore: " + fenceCount + ".");
        }
        report.print();
    }
}
