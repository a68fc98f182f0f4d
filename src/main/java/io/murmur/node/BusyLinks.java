package io.murmur.node;

import io.murmur.actor.Outbox;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.node.watch.ShardWatch;
import io.murmur.shard.BusyNodes;
import java.util.List;
import java.util.function.Supplier;

/// Moves the traffic of a node from its links to Pekko's remoting, in both directions, while a long command occupies
/// their thread. So heartbeats and leaderless namespaces go on.
///
/// @param outbox for the thread of the [ShardWatch] only
/// @param others the members to tell
record BusyLinks(NodeActors actors, Outbox outbox, Supplier<List<NodeId>> others) implements ShardWatch.Bypass {

    private static final ShardFrame OCCUPIED = new ShardFrame(Value.ofOwned(new byte[] {BusyNodes.OCCUPIED}));

    /// Several announcements come within this time.
    private static final long PAUSE_MILLIS = 500;

    @Override
    public void set(boolean isOccupied) {
        actors.setLinksOccupied(isOccupied);
    }

    @Override
    public void announce() {
        others.get().forEach(node -> outbox.send(node, OCCUPIED));
        outbox.flush();
    }

    /// Looks at a frame of another node's shard. On any thread.
    void note(NodeId from, ShardFrame frame) {
        if (frame.content().length() == 1 && frame.equals(OCCUPIED)) {
            actors.pauseLink(from, PAUSE_MILLIS);
        }
    }
}
