package io.murmur.config.settings;

import io.murmur.capacity.SizeLimit;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.server.http.status.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares the size limits of a cluster with the disk of one node.
public final class DiskDemand {

    private DiskDemand() {}

    /// Returns a warning if the disk would be full before the limits are reached, or else null.
    ///
    /// @param share the fraction of all partitions of which the node has a replica
    /// @param diskBytes the space that the node can use for data
    public static @Nullable String warningFor(Namespaces namespaces, String node, double share, long diskBytes) {
        long totalBytes = totalBytes(namespaces);
        // The replicas of a namespace with a single Raft group hold all of it, however large the cluster is.
        long largestGroupBytes = namespaces.all().stream()
                .filter(Namespace::together)
                .mapToLong(namespace -> Math.min(totalBytes, namespace.limit().bytesMax()))
                .max()
                .orElse(0);
        long nodeBytes = Math.max((long) (totalBytes * share), share > 0 ? largestGroupBytes : 0);
        return nodeBytes <= Math.max(0, diskBytes)
                ? null
                : "the size limits add up to " + Texts.bytes(totalBytes) + ", of which " + node + " may have to store "
                        + Texts.bytes(nodeBytes) + ", but its disk has room for " + Texts.bytes(Math.max(0, diskBytes))
                        + ". A full disk stops writes in all namespaces, so lower size-max or add disk space";
    }

    /// Returns the bytes that the limits allow together. A key counts for its namespace and for its database, so the
    /// two sums overlap.
    private static long totalBytes(Namespaces namespaces) {
        List<SizeLimit> ofNamespaces =
                namespaces.all().stream().map(Namespace::limit).toList();
        List<SizeLimit> ofDatabases = namespaces.databaseLimits();
        long largerSum = Math.max(sum(ofNamespaces), sum(ofDatabases));
        return Math.min(largerSum, Math.min(boundOnAllKeys(ofNamespaces), boundOnAllKeys(ofDatabases)));
    }

    private static long boundOnAllKeys(List<SizeLimit> limits) {
        return limits.stream().allMatch(SizeLimit::isSet) ? sum(limits) : Long.MAX_VALUE;
    }

    private static long sum(List<SizeLimit> limits) {
        return limits.stream().mapToLong(SizeLimit::bytesMax).sum();
    }
}
