package io.murmur.node;

import io.murmur.actor.Outbox;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.replication.ConsensusGroups;
import io.murmur.shard.peers.BusyNodes;
import io.murmur.transport.link.LoopDispatcher;
import io.murmur.watch.ShardWatch;
import java.util.List;
import java.util.function.Supplier;

/// Reroutes a node's traffic while a long command occupies the thread that runs both the shard and the links (the
/// direct TCP connections between nodes). Frames in both directions then use Pekko remoting, so that heartbeats and
/// leaderless namespaces keep working.
///
/// @param outbox an outbox that only the thread of the [ShardWatch] uses
/// @param otherNodes the members to notify that this node is busy
record BusyLinks(NodeActors actors, LoopDispatcher linkActors, Outbox outbox, Supplier<List<NodeId>> otherNodes)
        implements ConsensusGroups.Links {

    private static final ShardFrame OCCUPIED = new ShardFrame(Value.ofOwned(new byte[] {BusyNodes.OCCUPIED}));

    /// How long this node avoids the link to a busy node after an announcement. A node that stays busy sends several
    /// more announcements within this time.
    private static final long PAUSE_MILLIS = 500;

    @Override
    public void setOccupied(boolean isOccupied) {
        actors.setLinksOccupied(isOccupied);
        linkActors.setOccupied(isOccupied);
    }

    @Override
    public void announceOccupied() {
        otherNodes.get().forEach(node -> outbox.send(node, OCCUPIED));
        outbox.flush();
    }

    @Override
    public void pauseIfSenderIsBusy(NodeId from, ShardFrame frame) {
        // Compare the length first, because this method is called for every frame.
        if (frame.content().length() == 1 && frame.equals(OCCUPIED)) {
            actors.pauseLink(from, PAUSE_MILLIS);
        }
    }
}
