package io.murmur.server.redis.session;

/// Receives what a node of a linked cluster sends over one connection. Not thread-safe. Both methods throw
/// [io.murmur.bytes.MalformedBytes] for invalid bytes.
public interface IncomingLink {

    /// Takes the next part of the stream of messages.
    void onChunk(byte[] chunk);

    /// Takes the heartbeat of the node at the other end. Returns that of this node, or an empty array if the clusters
    /// are not linked.
    byte[] onHeartbeat(byte[] heartbeat);
}
