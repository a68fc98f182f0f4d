package io.murmur.machine.transfer;

import io.murmur.bytes.ByteChain;
import io.murmur.bytes.ByteSlice;
import io.murmur.machine.NodeId;
import io.murmur.machine.transfer.TransferLimits.MemoryLimits;
import io.murmur.machine.transfer.message.ChunkMessage.Granted;
import io.murmur.machine.transfer.message.ChunkMessage.Sent;
import io.murmur.machine.transfer.message.TransferId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Checks the invariants at every step of a run and at its end. It has its own copy of the limits, so it does not
/// rely on the state machines under test.
final class TransferCheck {

    /// Thrown when an invariant is violated.
    static final class Broken extends AssertionError {
        private static final long serialVersionUID = 1L;

        Broken(String what) {
            super(what);
        }
    }

    private record Submission(Subject subject, ByteChain message) {}

    private final TransferLimits limits;
    private final Map<Long, Submission> submitted = new HashMap<>();
    private final Map<Long, TransferResult.GivenUp> givenUp = new HashMap<>();
    private final Set<Long> taken = new HashSet<>();
    private final Map<TransferId, Integer> granted = new HashMap<>();

    TransferCheck(TransferLimits limits) {
        this.limits = limits;
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new Broken(what);
        }
    }

    /// Records a submitted message. The message's correlation id is its ticket.
    void submitted(Subject subject, ByteChain message) {
        submitted.put(subject.correlation(), new Submission(subject, message));
    }

    boolean wasTaken(long ticket) {
        return taken.contains(ticket);
    }

    Map<Long, TransferResult.GivenUp> givenUp() {
        return givenUp;
    }

    int takenCount() {
        return taken.size();
    }

    void senderStands(ChunkSender sender, Iterable<NodeId> peers) {
        long held = 0;
        for (Outgoing transfer : sender.transfers()) {
            held += transfer.bytes();
        }
        require(held <= limits.outgoing().bytesMax(), "a sender holds too many bytes");
        require(sender.transfers().size() <= limits.outgoing().transfersMax(), "a sender has too many transfers");
        for (NodeId to : peers) {
            int inFlight = sender.inFlightPieces(to);
            require(inFlight <= limits.credit().inFlightPiecesMax(), "a sender has too many pieces in flight");
        }
    }

    void receiverStands(ChunkReceiver receiver, Iterable<NodeId> peers) {
        MemoryLimits room = limits.incoming();
        long allocated = 0;
        long admitted = 0;
        for (NodeId from : peers) {
            long reserved = 0;
            int waiting = 0;
            // This is a loop because streams here would take most of the simulation's time.
            for (Incoming transfer : receiver.transfers()) {
                if (transfer.from().equals(from)) {
                    allocated += transfer.allocatedBytes();
                    admitted += transfer.isAdmitted() ? 1 : 0;
                    reserved += transfer.isAdmitted() ? transfer.bytes() : 0;
                    waiting += transfer.isAdmitted() ? 0 : 1;
                }
            }
            require(reserved <= room.bytesPerPeerMax(), "a receiver holds too much of one sender");
            require(waiting <= limits.waitingPerPeerMax(), "too many offers wait");
        }
        require(allocated <= room.bytesMax(), "a receiver allocates too much");
        require(admitted <= room.transfersMax(), "a receiver has too many transfers");
    }

    void granted(Granted message) {
        int ahead = message.upToPiece() - message.received();
        require(ahead <= limits.credit().windowPieces(), "a window is too wide");
        granted.merge(message.transfer(), message.upToPiece(), Math::max);
    }

    void sent(Sent message) {
        require(message.piece().length() <= limits.pieceBytes(), "a piece is too long");
        require(message.index() < granted.getOrDefault(message.transfer(), 0), "a piece was sent without credit");
    }

    void taken(NodeId node, long boot, long ticket, ByteSlice message) {
        Submission original = submitted.get(ticket);
        if (original == null) {
            throw new Broken("a message was taken that nobody submitted");
        }
        require(message.length() <= limits.messageBytesMax(), "a message is too long");
        ByteChain sent = original.message();
        require(message.equals(sent.slice(0, sent.length())), "a message was changed");
        boolean isMeant = node.equals(original.subject().to())
                && boot == original.subject().targetBoot();
        require(isMeant, "a message was given to another");
        require(taken.add(ticket), "a message was taken twice");
    }

    void givenUp(TransferResult.GivenUp message) {
        long ticket = message.subject().correlation();
        require(submitted.containsKey(ticket), "nobody asked");
        require(givenUp.put(ticket, message) == null, "a message was given up twice");
    }

    /// @param mortal the tickets of nodes that crashed. These tickets need no result.
    void atTheEnd(Iterable<Long> mortal) {
        Set<Long> lost = new TreeSet<>(submitted.keySet());
        lost.removeAll(taken);
        lost.removeAll(givenUp.keySet());
        mortal.forEach(lost::remove);
        require(lost.isEmpty(), "messages neither arrived nor were given up: " + lost);
        givenUp.forEach((ticket, message) -> require(
                !message.surelyNotDelivered() || !taken.contains(ticket), "a message surely not delivered was taken"));
    }
}
