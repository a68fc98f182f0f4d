package io.murmur.server.redis.admin;

import io.murmur.capacity.Evictable;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.cluster.namespace.SizeSummary.Total;
import java.util.ArrayList;
import java.util.List;

/// The size limits of the default namespace in one database, in the terms of Redis. Job queues check the policy for
/// `noeviction`, and monitoring tools divide the used bytes by the limit.
///
/// @param bytesMax the limit of the namespace or of the database, whichever is fuller; 0 if neither has one
/// @param usedBytes the size of the data that `bytesMax` limits
/// @param policy `noeviction`, `volatile-lru` or `allkeys-lru`
record MaxMemory(long bytesMax, long usedBytes, String policy) {

    static MaxMemory of(ServerFacts server, int database) {
        SizeSummary sizes = server.sizes();
        List<Total> totals = new ArrayList<>(List.of(sizes.namespaces().getFirst()));
        sizes.databases().stream()
                .filter(total -> total.name().equals(Integer.toString(database)))
                .forEach(totals::add);
        Namespace namespace = server.namespaces().current().defaultNamespace();
        Total fullest = null;
        Evictable evictable = Evictable.NONE;
        for (Total total : totals) {
            if (total.limit().isSet()) {
                fullest = fullest == null || usedShare(total) > usedShare(fullest) ? total : fullest;
                Evictable byLimit = total.limit().evictableIn(namespace.limit());
                evictable = byLimit.compareTo(evictable) > 0 ? byLimit : evictable;
            }
        }
        return fullest == null
                ? new MaxMemory(0, 0, policyOf(evictable))
                : new MaxMemory(fullest.limit().bytesMax(), fullest.usage().bytes(), policyOf(evictable));
    }

    private static double usedShare(Total total) {
        return (double) total.usage().bytes() / total.limit().bytesMax();
    }

    /// Returns the Redis policy that evicts these keys.
    private static String policyOf(Evictable evictable) {
        return switch (evictable) {
            case NONE -> "noeviction";
            case EXPIRING -> "volatile-lru";
            case ALL -> "allkeys-lru";
        };
    }
}
