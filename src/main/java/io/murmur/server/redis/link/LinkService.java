package io.murmur.server.redis.link;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// This node's end of the connections that linked clusters open. Thread-safe.
public interface LinkService {

    /// Returns the encoded description of this cluster.
    byte[] greeting();

    /// Finds out whether this cluster may hold leaderless keys, including deleted ones that are not purged yet.
    CompletionStage<Boolean> hasKeys();

    /// Returns the receiver of one connection's stream. It throws [io.murmur.bytes.MalformedBytes] for an invalid
    /// chunk.
    Consumer<byte[]> openStream();

    /// Returns the ids of the linked clusters.
    List<String> linkedIds();

    /// Returns the number of replicas that each partition has in all linked clusters together.
    int linkedReplicas();
}
