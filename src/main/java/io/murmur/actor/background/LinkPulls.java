package io.murmur.actor.background;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.antientropy.answer.Deltas;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.link.LinkInput;
import io.murmur.leaderless.antientropy.link.LinkMachine;
import io.murmur.leaderless.antientropy.link.LinkNotice;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// The job that carries writes between linked clusters. It runs the [LinkMachine].
public final class LinkPulls {

    /// The callbacks that connect the job to the rest of the node.
    ///
    /// @param freeing returns the partitions in which this node frees the rows of a deleted collection
    /// @param onLag receives the lag of each linked cluster on every tick
    /// @param onCopied called repeatedly once this cluster holds its first copy
    public record Callbacks(Supplier<Set<Integer>> freeing, LagListener onLag, Runnable onCopied) {}

    /// Receives how far this node and a linked cluster are apart.
    @FunctionalInterface
    public interface LagListener {
        /// Takes the latest values for one cluster.
        ///
        /// @param millis the age of the oldest write of this node that the cluster may lack
        /// @param isCatchingUp see [LinkMachine#isCatchingUp]
        void accept(ClusterId linked, long millis, boolean isCatchingUp);
    }

    private final LinkMachine machine;
    private final Pulls localPulls;
    private final Holdings holdings;
    private final Callbacks callbacks;
    private final JobContext context;
    private final Protocol<LinkInput, LinkNotice> protocol;

    /// @param localPulls passes the fetched writes on to the other replicas of this cluster
    /// @param holdings provides the objects that deltas refer to
    public LinkPulls(
            LinkMachine machine, Pulls localPulls, Holdings holdings, Callbacks callbacks, JobContext context) {
        this.machine = machine;
        this.localPulls = localPulls;
        this.holdings = holdings;
        this.callbacks = callbacks;
        this.context = context;
        this.protocol = new Protocol<>(machine, context, LinkNotice.class, this::onNotice);
    }

    void onChanged(List<Integer> partitions) {
        protocol.on(new LinkInput.Changed(partitions));
    }

    void onUnpushed(NodeId from, SyncMessage.Unpushed unpushed) {
        protocol.on(new LinkInput.Notified(from, unpushed));
    }

    void onOffered(NodeId from, SyncMessage.Offered offered) {
        protocol.on(new LinkInput.Offered(from, offered, Deltas.expand(offered.deltas(), holdings)));
    }

    void onServed(NodeId to, SyncRequest request, SyncReply reply) {
        protocol.on(new LinkInput.Served(to, request, reply));
    }

    void onPullEnded(NodeId from, SyncMessage.PullEnded ended) {
        protocol.on(new LinkInput.Confirmed(from, ended));
    }

    void onMoves(NodeId from, SyncMessage.OfMoves message) {
        protocol.on(new LinkInput.AboutMoves(from, message));
    }

    void onSyncReply(NodeId from, SyncReply reply) {
        if (!(reply instanceof SyncReply.DeltasSent deltas)) {
            protocol.on(new LinkInput.Answered(from, reply));
        } else if (!from.equals(context.self())) {
            // This node asks itself for deltas only to offer them, which `onServed` has done.
            protocol.on(new LinkInput.Answered(from, Deltas.expand(deltas, holdings)));
        }
    }

    void onReplicaReply(ReplicaReply reply) {
        protocol.on(new LinkInput.Stored(reply));
    }

    /// Handles the overflow of the actor's inbox, which may have dropped notices of writes.
    void onNoticesLost() {
        onChanged(context.cluster().get().partitions());
    }

    void tick() {
        protocol.on(new LinkInput.Ticked(callbacks.freeing().get()));
        for (ClusterId linked : context.cluster().get().linked().ids()) {
            callbacks
                    .onLag()
                    .accept(linked, machine.behindMillis(linked, context.clock().now()), machine.isCatchingUp(linked));
        }
    }

    private void onNotice(LinkNotice notice) {
        switch (notice) {
            case LinkNotice.Arrived(var partitions) -> localPulls.onWritten(partitions);
            case LinkNotice.Copied _ -> callbacks.onCopied().run();
        }
    }
}
