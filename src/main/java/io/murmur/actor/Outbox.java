package io.murmur.actor;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.wire.EncodedBatch;
import io.murmur.wire.Frame;
import io.murmur.wire.FrameEncoder;
import io.murmur.wire.FrameLimits;
import io.murmur.wire.FramedMessage;
import io.murmur.wire.Timing;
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
    public record Ways(
            LocalIdentity localIdentity,
            LocalActors local,
            PeerDirectory peers,
            LargeMessageSender largeMail,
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
    public record Asked(long arrivedNanos, long waitedNanos) {}

    /// A message that waits to be sent.
    ///
    /// @param asked the timing of the request if the message is a reply, otherwise null
    private record QueuedMessage(
            Message message, int waitsMillis, @Nullable Asked asked) {}

    private record PeerBatch(NodeId to, List<QueuedMessage> messages) {}

    private final Ways ways;
    private final FrameEncoder encoder;
    private final List<PeerBatch> batches = new ArrayList<>();

    public Outbox(Ways ways, FrameLimits limits) {
        this.ways = ways;
        this.encoder = new FrameEncoder(limits);
    }

    /// Sends a message that has no deadline: the receiver handles it however late it arrives.
    public void send(NodeId to, Message message) {
        send(to, message, Outputs.NO_DEADLINE);
    }

    /// Sends a message that may be dropped after `waitsMillis`.
    public void send(NodeId to, Message message, int waitsMillis) {
        post(to, new QueuedMessage(message, waitsMillis, null));
    }

    /// Sends a reply. The reply also reports how long the request was queued and processed on this node.
    public void answer(NodeId to, Message message, Asked asked) {
        post(to, new QueuedMessage(message, Outputs.NO_DEADLINE, asked));
    }

    private void post(NodeId to, QueuedMessage queued) {
        NodeId self = ways.localIdentity().self().node();
        if (to.equals(self)) {
            deliverLocally(
                    self, queued.message(), timing(queued, ways.localIdentity().nanos()));
        } else {
            batchFor(to).messages().add(queued);
        }
    }

    private static Timing timing(QueuedMessage queued, long leavesNanos) {
        Asked asked = queued.asked();
        return asked == null
                ? Timing.within(queued.waitsMillis())
                : Timing.ofReply(asked.waitedNanos(), leavesNanos - asked.arrivedNanos() - asked.waitedNanos());
    }

    private void deliverLocally(NodeId self, Message message, Timing timing) {
        if (!ways.local().deliver(self, message, timing)) {
            Message refusal = Overload.refusalOf(message);
            if (refusal != null) {
                ways.local().deliver(self, refusal);
            }
        }
    }

    private PeerBatch batchFor(NodeId to) {
        for (PeerBatch batch : batches) {
            if (batch.to().equals(to)) {
                return batch;
            }
        }
        PeerBatch fresh = new PeerBatch(to, new ArrayList<>());
        batches.add(fresh);
        return fresh;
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
        PeerDirectory.Entry entry = ways.peers().find(batch.to());
        if (entry == null) {
            ways.statistics().unaddressed(batch.messages().size());
            return;
        }
        long leavesNanos = ways.localIdentity().nanos();
        List<FramedMessage> framed = new ArrayList<>(batch.messages().size());
        for (QueuedMessage queued : batch.messages()) {
            framed.add(new FramedMessage(queued.message(), timing(queued, leavesNanos)));
        }
        EncodedBatch encoded = encoder.encode(ways.localIdentity().header(entry.peer()), framed);
        for (Frame frame : encoded.frames()) {
            entry.mailbox().accept(frame);
            ways.statistics().sent(frame.length());
        }
        ways.statistics().sentMessages(framed.size());
        for (FramedMessage large : encoded.oversized()) {
            ways.largeMail().send(batch.to(), large);
        }
    }
}
