package io.murmur.actor.transport;

import io.murmur.actor.LocalActors;
import io.murmur.actor.Outbox;
import io.murmur.actor.Overload;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.transfer.GiveUpReason;
import io.murmur.machine.transfer.Subject;
import io.murmur.machine.transfer.TransferResult;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.LargeMessages;
import io.murmur.transport.wire.message.MessageKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the outputs for large messages. Belongs to one [TransferActor].
final class TransferOutputs implements Outputs<TransferResult> {

    private static final Logger LOG = LoggerFactory.getLogger(TransferOutputs.class);

    private final Outbox outbox;
    private final LocalActors local;
    private int largestRefusedBytes;

    TransferOutputs(Outbox outbox, LocalActors local) {
        this.outbox = outbox;
        this.local = local;
    }

    @Override
    public void send(NodeId to, Message message, int timeoutMillis) {
        outbox.send(to, message, timeoutMillis);
    }

    @Override
    public void answer(long correlation, TransferResult result) {
        switch (result) {
            case TransferResult.Arrived arrived -> deliverArrived(arrived);
            case TransferResult.GivenUp givenUp -> notifySender(givenUp);
        }
    }

    private void deliverArrived(TransferResult.Arrived arrived) {
        FramedMessage framed;
        try {
            framed = LargeMessages.decode(arrived);
        } catch (MalformedBytes malformed) {
            LOG.warn("Dropped: a large message of {} is malformed: {}", arrived.from(), malformed.getMessage());
            return;
        }
        if (!local.deliver(arrived.from(), framed.message(), framed.timing())) {
            Overload.refusalsOf(framed.message()).forEach(refusal -> outbox.send(arrived.from(), refusal));
        }
    }

    /// Sends a failure reply to the local sender of a request, but only if the receiver certainly did not get the
    /// request. Otherwise the sender has to wait for its timeout.
    private void notifySender(TransferResult.GivenUp givenUp) {
        Subject subject = givenUp.subject();
        MessageKind kind = MessageKind.ofTag(subject.tag());
        LOG.debug("A large {} for {} was not sent: {}", kind, subject.to(), givenUp.reason());
        if (givenUp.reason() == GiveUpReason.TOO_LARGE && subject.bytes() / 2 > largestRefusedBytes) {
            largestRefusedBytes = subject.bytes();
            LOG.warn(
                    "A message is too large for node {} or for this node: {} bytes. Finish the upgrade, or raise"
                            + " murmur.node.memory",
                    subject.to(),
                    subject.bytes());
        }
        if (givenUp.surelyNotDelivered() && kind == MessageKind.MERGE) {
            var _ = local.deliver(subject.to(), new ReplicaReply.Refused(subject.correlation(), Refusal.OVERLOADED));
        } else if (givenUp.surelyNotDelivered() && kind == MessageKind.FORWARD) {
            var failed = new Outcome.Failed(Failure.OVERLOADED);
            var _ = local.deliver(subject.to(), new PeerMessage.Forwarded(subject.correlation(), failed));
        }
    }
}
