package io.murmur.server.redis.admin;

import io.murmur.access.Audit;
import io.murmur.pubsub.Broker;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.session.SessionDirectory;
import io.murmur.server.redis.statistics.NodeStatistics;
import io.murmur.tracking.Tracking;
import java.time.InstantSource;

/// Facts about this node for `INFO` and similar commands.
///
/// @param version of Murmur
/// @param startedMillis wall clock when the server started
/// @param connectionsMax maximum number of connections
/// @param argumentBytesMax maximum length of an argument
/// @param dataThreads number of event loops
public record ServerFacts(
        String version,
        long startedMillis,
        int connectionsMax,
        int argumentBytesMax,
        int dataThreads,
        ShownClusterCache cluster,
        TopologyView topology,
        SessionDirectory sessions,
        ServerStatistics statistics,
        NodeStatistics node,
        Audit audit,
        Broker broker,
        Tracking tracking,
        InstantSource wallClock) {

    /// The version of Redis that this server is compatible with. Clients choose features by it.
    public static final String REDIS_VERSION = "7.2.0";
}
