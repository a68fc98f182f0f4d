package io.murmur.machine.transfer;

import io.murmur.bytes.ByteChain;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.transfer.message.ChunkMessage.Granted;
import io.murmur.machine.transfer.message.ChunkMessage.Offered;
import io.murmur.machine.transfer.message.ChunkMessage.Sent;
import io.murmur.machine.transfer.message.TransferId;
import java.util.List;

/// A message being sent: which pieces its receiver has, and which may be sent.
final class Outgoing {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Subject subject;
    private final ByteChain message;
    private final Offered offered;
    private final TransferLimits.Timeouts timeouts;

    private long deadlineNanos;
    private Poll offer;
    private int received;
    private int next;
    private int upToPiece;
    private boolean allSentOnce;

    Outgoing(TransferId id, Subject subject, ByteChain message, int remainingMillis, TransferLimits limits) {
        this.subject = subject;
        this.message = message;
        this.timeouts = limits.timeouts();
        this.offered = new Offered(
                id, subject.targetBoot(), message.length(), limits.pieceBytes(), message.crc32c(0), remainingMillis);
        this.offer = newOffer();
    }

    private Poll newOffer() {
        return new Poll(List.of(to()), 1, timeouts.offers());
    }

    TransferId id() {
        return offered.transfer();
    }

    Subject subject() {
        return subject;
    }

    NodeId to() {
        return subject.to();
    }

    int bytes() {
        return message.length();
    }

    private boolean isLimited() {
        return offered.remainingMillis() != Offered.UNLIMITED;
    }

    /// Offers the message for the first time.
    void begin(Now now, Outputs<?> out) {
        deadlineNanos = now.nanosAfterMillis(isLimited() ? offered.remainingMillis() : timeouts.lifetimeMillisMax());
        offer(now, out);
    }

    boolean isExpired(Now now) {
        return now.hasReached(deadlineNanos);
    }

    /// Offers the message. When it does so again, pieces in flight count as lost, and may be sent again.
    void offer(Now now, Outputs<?> out) {
        long remainingMillis = Math.max(0, deadlineNanos - now.nanos()) / NANOS_PER_MILLI;
        next = received;
        offer.ask(offered.within(isLimited() ? (int) remainingMillis : Offered.UNLIMITED), now, out);
    }

    /// Whether to [#offer] again, since nothing was heard for a while.
    boolean isOfferDue(Now now) {
        return offer.tick(now);
    }

    /// Whether the last offers were not answered.
    boolean isUnanswered() {
        return offer.isOver();
    }

    /// Handles a grant: the receiver is there, so the patience begins anew. A defect of it must not do harm.
    void accept(Granted granted, Now now) {
        boolean isPossible = granted.received() <= granted.upToPiece() && granted.upToPiece() <= offered.pieces();
        if (isPossible) {
            received = Math.max(received, granted.received());
            upToPiece = Math.max(upToPiece, granted.upToPiece());
            next = Math.max(next, received);
            offer = newOffer();
            offer.pass(now);
        }
    }

    boolean isDelivered() {
        return received == offered.pieces();
    }

    int inFlightPieces() {
        return next - received;
    }

    boolean maySend() {
        return next < upToPiece;
    }

    Sent nextPiece() {
        int index = next++;
        allSentOnce |= next == offered.pieces();
        int from = index * offered.pieceBytes();
        return new Sent(id(), index, message.slice(from, offered.lengthOf(index)));
    }

    /// Whether a piece was never sent, so that the receiver cannot have the message.
    boolean isSurelyNotDelivered() {
        return !allSentOnce;
    }
}
