package io.murmur.server.redis.admin;

import io.murmur.access.Audit;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.resp.WriteLimits;
import io.murmur.server.redis.cluster.RoleView;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.session.SessionDirectory;
import io.murmur.server.redis.statistics.NodeStatistics;
import java.time.InstantSource;

/// The settings and components of this node that `INFO` and similar commands report on.
///
/// @param name the name of the server in the reply to `HELLO`
/// @param version the version of Murmur
/// @param startedMillis the wall-clock time at which the server started
/// @param connectionsMax the maximum number of client connections
/// @param argumentBytesMax the maximum length of an argument
/// @param dataThreads the number of event loops
public record ServerFacts(
        String name,
        String version,
        long startedMillis,
        int connectionsMax,
        int argumentBytesMax,
        WriteLimits writeLimits,
        int dataThreads,
        LiveSettings live,
        ShownClusterCache cluster,
        TopologyView topology,
        RoleView role,
        SessionDirectory sessions,
        ServerStatistics statistics,
        NodeStatistics node,
        NamespaceSource namespaces,
        Audit audit,
        Broker broker,
        Tracking tracking,
        InstantSource wallClock) {

    SizeSummary sizes() {
        return SizeSummary.of(namespaces.current(), node.capacities());
    }
}
