package io.murmur.server.redis.link;

import io.murmur.cluster.linked.Content;
import io.murmur.server.redis.session.IncomingLink;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// This node's end of the connections that linked clusters open. Thread-safe.
public interface LinkService {

    /// Returns the encoded description of this cluster.
    byte[] greeting();

    /// Decides an epoch, so that a rebuild of this region that has begun earlier cannot discard its data any more.
    /// Returns the encoded description of this cluster in that epoch.
    CompletionStage<byte[]> claimAsSource();

    /// Finds out what this cluster has of leaderless data.
    CompletionStage<Content> content();

    /// Returns the receiver for a new connection.
    IncomingLink openIncoming();

    /// Returns the id under which other clusters link this one. It is `clusterId` until the region is rebuilt.
    String idOf(String clusterId);

    /// Returns the ids of the linked clusters.
    List<String> linkedIds();

    /// Returns the number of replicas that each partition has in all linked clusters together.
    int linkedReplicas();
}
