package io.murmur.machine.transfer;

import io.murmur.bytes.ByteChain;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.ChunkMessage.Granted;
import io.murmur.machine.transfer.message.ChunkMessage.Stopped;
import io.murmur.machine.transfer.message.StopReason;
import io.murmur.machine.transfer.message.TransferId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends large messages in pieces, as far as each receiver grants.
///
/// A message is offered, and its pieces are sent as far as the receiver has granted them. After each pause
/// without an answer the offer is repeated, and so are the pieces in flight. A transfer fails when its time is
/// over, when several offers remain without an answer, or when the receiver stops it. Only failures are
/// reported.
public final class ChunkSender {

    private final TransferLimits limits;
    private final long boot;
    /// The transfer that has waited longest for its turn to send a piece comes first.
    private final LinkedHashMap<TransferId, Outgoing> transfers = new LinkedHashMap<>();

    private long lastNumber;

    /// @param boot random for each start of this process
    public ChunkSender(TransferLimits limits, long boot) {
        this.limits = limits;
        this.boot = boot;
    }

    /// Offers a message to its receiver, or refuses it at once. A message that is being sent already is not
    /// sent twice.
    ///
    /// @param remainingMillis how long the message is of use; [ChunkMessage.Offered#UNLIMITED] if there is no
    ///     limit
    public void submit(Subject subject, ByteChain message, int remainingMillis, Now now, Outputs<TransferResult> out) {
        if (transfers.values().stream().anyMatch(known -> known.subject().equals(subject))) {
            return;
        }
        GiveUpReason refusal = refusalOf(subject.to(), message.length(), remainingMillis);
        if (refusal != null) {
            out.answer(subject.correlation(), new TransferResult.GivenUp(subject, refusal, true));
            return;
        }
        var transfer = new Outgoing(new TransferId(++lastNumber, boot), subject, message, remainingMillis, limits);
        transfers.put(transfer.id(), transfer);
        transfer.begin(now, out);
    }

    private @Nullable GiveUpReason refusalOf(NodeId to, int bytes, int remainingMillis) {
        if (bytes == 0 || bytes > limits.messageBytesMax()) {
            return GiveUpReason.TOO_LARGE;
        } else if (remainingMillis == 0) {
            return GiveUpReason.EXPIRED;
        }
        boolean hasRoom = limits.outgoing().hasRoomFor(bytes, held(_ -> true))
                && limits.outgoing()
                        .hasShareFor(bytes, held(transfer -> transfer.to().equals(to)));
        return hasRoom ? null : GiveUpReason.NO_ROOM;
    }

    private LongSummaryStatistics held(Predicate<Outgoing> which) {
        return transfers.values().stream()
                .filter(which)
                .mapToLong(Outgoing::bytes)
                .summaryStatistics();
    }

    /// Handles a message from a receiver.
    public void on(NodeId from, ChunkMessage.ToSender message, Now now, Outputs<TransferResult> out) {
        Outgoing transfer = transfers.get(message.transfer());
        switch (message) {
            case Granted granted -> {
                if (transfer == null) {
                    // Tells the receiver to free the memory for a late offer, or for a transfer that has failed.
                    out.send(from, new Stopped(granted.transfer(), StopReason.WITHDRAWN));
                    return;
                }
                transfer.accept(granted, now);
                if (transfer.isDelivered()) {
                    transfers.remove(transfer.id());
                }
            }
            case Stopped stopped -> {
                if (transfer != null) {
                    giveUp(transfer, GiveUpReason.of(stopped.reason()), out);
                }
            }
        }
        sendPieces(from, out);
    }

    /// Time has passed. To be called several times within [TransferLimits.Timeouts#resendMillis].
    public void tick(Now now, Outputs<TransferResult> out) {
        Set<NodeId> silent = new TreeSet<>();
        for (Outgoing transfer : List.copyOf(transfers.values())) {
            if (transfer.isExpired(now)) {
                giveUp(transfer, GiveUpReason.EXPIRED, out);
            } else if (transfer.isOfferDue(now)) {
                transfer.offer(now, out);
            } else if (transfer.isUnanswered()) {
                giveUp(transfer, GiveUpReason.SILENT, out);
            } else {
                continue;
            }
            silent.add(transfer.to());
        }
        silent.forEach(to -> sendPieces(to, out));
    }

    /// Sends what `to` has granted, of all its transfers in turn, until the maximum number of pieces is in
    /// flight.
    private void sendPieces(NodeId to, Outputs<TransferResult> out) {
        int more = limits.credit().inFlightPiecesMax() - inFlightPieces(to);
        for (Outgoing next = next(to); next != null && more > 0; next = next(to)) {
            out.send(to, next.nextPiece());
            transfers.putLast(next.id(), next);
            more--;
        }
    }

    private @Nullable Outgoing next(NodeId to) {
        for (Outgoing transfer : transfers.values()) {
            if (transfer.maySend() && transfer.to().equals(to)) {
                return transfer;
            }
        }
        return null;
    }

    private void giveUp(Outgoing transfer, GiveUpReason reason, Outputs<TransferResult> out) {
        transfers.remove(transfer.id());
        out.send(transfer.to(), new Stopped(transfer.id(), StopReason.WITHDRAWN));
        Subject subject = transfer.subject();
        out.answer(subject.correlation(), new TransferResult.GivenUp(subject, reason, transfer.isSurelyNotDelivered()));
    }

    /// Whether ticks are needed.
    public boolean hasWork() {
        return !transfers.isEmpty();
    }

    /// The messages being sent.
    Collection<Outgoing> transfers() {
        return transfers.values();
    }

    /// Pieces sent to `to` but not acknowledged.
    int inFlightPieces(NodeId to) {
        int inFlight = 0;
        for (Outgoing transfer : transfers.values()) {
            inFlight += transfer.to().equals(to) ? transfer.inFlightPieces() : 0;
        }
        return inFlight;
    }
}
