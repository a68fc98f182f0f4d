package io.murmur.actor;

import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.transport.wire.EncodedBatch;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameEncoder;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.Timing;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the messages that one actor sends to other nodes while it handles a batch, and then sends one frame to
/// each destination. Messages to the actor's own node are delivered immediately.
///
/// A message to a node that has not introduced itself to this process is dropped and counted. Protocols must
/// therefore resend important messages.
///
/// Not thread-safe: each actor has its own outbox.
public final class Outbox {

    /// The dependencies that all outboxes of a node share.
    public record Routes(
            LocalIdentity localIdentity,
            LocalActors local,
            PeerDirectory peers,
            LargeMessageSender largeMessages,
            FrameStatistics statistics) {

        /// Returns the incarnation to which messages for `node` are addressed, or 0 if that node has not
        /// introduced itself yet.
        public long incarnationOf(NodeId node) {
            PeerDirectory.Entry entry = peers.find(node);
            return node.equals(localIdentity.self().node())
                    ? localIdentity.self().incarnation()
                    : entry == null ? 0 : entry.peer().incarnation();
        }
    }

    /// When a request arrived, and how long it waited in queues. The rest of the time until the reply counts as
    /// processing.
    ///
    /// @param arrivedNanos on the node's monotonic clock
    public record RequestTiming(long arrivedNanos, long waitedNanos) {}

    /// A message that waits to be sent.
    ///
    /// @param requestTiming the timing of the request if the message is a reply, otherwise null
    private record QueuedMessage(
            Message message, int timeoutMillis, @Nullable RequestTiming requestTiming) {}

    private record PeerBatch(NodeId to, List<QueuedMessage> messages) {}

    private final Routes routes;
    private final FrameEncoder encoder;
    private final List<PeerBatch> batches = new ArrayList<>();

    public Outbox(Routes routes, FrameLimits limits) {
        this.routes = routes;
        this.encoder = new FrameEncoder(limits);
    }

    /// Sends a message that has no deadline: the receiver handles it however late it arrives.
    public void send(NodeId to, Message message) {
        send(to, message, Outputs.NO_DEADLINE);
    }

    /// Sends a message that may be dropped after `timeoutMillis`.
    public void send(NodeId to, Message message, int timeoutMillis) {
        enqueue(to, new QueuedMessage(message, timeoutMillis, null));
    }

    /// Sends a reply. The reply also reports how long the request was queued and processed on this node.
    public void answer(NodeId to, Message message, RequestTiming requestTiming) {
        enqueue(to, new QueuedMessage(message, Outputs.NO_DEADLINE, requestTiming));
    }

    private void enqueue(NodeId to, QueuedMessage queued) {
        NodeId self = routes.localIdentity().self().node();
        if (to.equals(self)) {
            deliverLocally(
                    self,
                    queued.message(),
                    timing(queued, routes.localIdentity().nanos()));
        } else {
            batchFor(to).messages().add(queued);
        }
    }

    private static Timing timing(QueuedMessage queued, long departureNanos) {
        RequestTiming requestTiming = queued.requestTiming();
        return requestTiming == null
                ? Timing.withTimeout(queued.timeoutMillis())
                : Timing.ofReply(
                        requestTiming.waitedNanos(),
                        departureNanos - requestTiming.arrivedNanos() - requestTiming.waitedNanos());
    }

    private void deliverLocally(NodeId self, Message message, Timing timing) {
        if (!routes.local().deliver(self, message, timing)) {
            // The receiver's inbox is full. If the message is a request, its sender gets a refusal.
            Overload.refusalsOf(message).forEach(refusal -> routes.local().deliver(self, refusal));
        }
    }

    private PeerBatch batchFor(NodeId to) {
        for (PeerBatch batch : batches) {
            if (batch.to().equals(to)) {
                return batch;
            }
        }
        PeerBatch newBatch = new PeerBatch(to, new ArrayList<>());
        batches.add(newBatch);
        return newBatch;
    }

    /// Sends the collected messages.
    public void flush() {
        for (PeerBatch batch : batches) {
            if (!batch.messages().isEmpty()) {
                dispatch(batch);
                batch.messages().clear();
            }
        }
    }

    private void dispatch(PeerBatch batch) {
        PeerDirectory.Entry entry = routes.peers().find(batch.to());
        if (entry == null) {
            for (QueuedMessage queued : batch.messages()) {
                if (!routes.peers().sendOverLink(batch.to(), queued.message())) {
                    routes.statistics().unaddressed(1);
                }
            }
            return;
        }
        long departureNanos = routes.localIdentity().nanos();
        List<FramedMessage> framed = new ArrayList<>(batch.messages().size());
        for (QueuedMessage queued : batch.messages()) {
            framed.add(new FramedMessage(queued.message(), timing(queued, departureNanos)));
        }
        EncodedBatch encoded = encoder.encode(routes.localIdentity().header(entry.peer()), framed);
        boolean isGossip = framed.getFirst().message() instanceof GossipMessage;
        for (Frame frame : encoded.frames()) {
            entry.frameSender().accept(frame);
            if (isGossip) {
                routes.statistics().recordSentForMembership(frame.length());
            } else {
                routes.statistics().recordSent(frame.length());
            }
        }
        routes.statistics().recordSentMessages(framed.size());
        if (FramedMessage.hasTraffic(framed)) {
            routes.peers().onTrafficSent(batch.to());
        }
        for (FramedMessage large : encoded.oversized()) {
            routes.largeMessages().send(batch.to(), large);
        }
    }
}
