package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.pieces.PieceMachine;
import io.murmur.leaderless.antientropy.pieces.PieceNotice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [PieceMachine], which fetches the objects that do not fit into a message.
public final class Pieces {

    private static final Logger LOG = LoggerFactory.getLogger(Pieces.class);

    private final PieceMachine machine;
    private final OversizedKeys oversized;
    private final JobContext context;

    public Pieces(PieceMachine machine, OversizedKeys oversized, JobContext context) {
        this.machine = machine;
        this.oversized = oversized;
        this.context = context;
    }

    /// Returns the replies that the other jobs must handle in addition to `reply`.
    List<PieceNotice.Replied> onSyncReply(NodeId from, SyncReply reply) {
        Step step = new Step();
        machine.onReply(from, reply, context.clock().now(), step);
        return step.replies;
    }

    /// Returns the replies that the other jobs must handle.
    List<PieceNotice.Replied> tick() {
        Step step = new Step();
        machine.tick(context.clock().now(), step);
        return step.replies;
    }

    /// Reports a key that this node cannot merge.
    void onTooLarge(int partition, Key key) {
        if (oversized.record(partition, key)) {
            LOG.warn(
                    "A key is too large to repair: \"{}\". Raise murmur.node.memory, or shrink or delete the key"
                            + " through each of its replicas",
                    key);
        }
    }

    private final class Step implements Outputs<PieceNotice> {
        private final List<PieceNotice.Replied> replies = new ArrayList<>(0);

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            context.outbox().send(to, message, timeoutMillis);
        }

        @Override
        public void publish(Message event) {
            switch ((PieceNotice) event) {
                case PieceNotice.Replied replied -> replies.add(replied);
                case PieceNotice.TooLarge(_, var object) -> onTooLarge(object.partition(), object.key());
            }
        }
    }
}
