package io.murmur.membership.peers;

import io.murmur.actor.LocalActors;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.transport.wire.Timing;
import org.jspecify.annotations.Nullable;

/// Forwards messages to the node's actors, and stands in for them until they exist. A message that arrives before
/// [#open] is refused in the same way as by an overloaded node. Thread-safe.
public final class LocalExchange implements LocalActors {

    private volatile @Nullable LocalActors open;

    /// Starts to forward messages to `actors`.
    public void open(LocalActors actors) {
        open = actors;
    }

    @Override
    public boolean deliver(NodeId from, Message message, Timing timing) {
        LocalActors actors = open;
        return actors != null && actors.deliver(from, message, timing);
    }

    @Override
    public boolean isBehind() {
        LocalActors actors = open;
        return actors != null && actors.isBehind();
    }
}
