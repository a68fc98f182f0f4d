package io.murmur.actor.coordinator;

import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.TimeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Executes the outputs of a coordinator's state machine. It sends the machine's messages, and passes each outcome to
/// the client that waits for it. Each coordinator has its own instance.
final class PendingReplies implements Outputs<Outcome> {

    private record WaitingClient(long ticket, OutcomeReceiver receiver, OperationTrace trace) {}

    private final Outbox outbox;
    private final NodeClock clock;

    /// The clients at the index that the low bits of their ticket give. At most half of the places are in use.
    private @Nullable WaitingClient[] clients = new WaitingClient[64];

    private int clientCount;
    private long lastTicket;

    PendingReplies(Outbox outbox, NodeClock clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Registers a waiting client, and returns its *ticket*: the number with which the state machine reports the
    /// outcome.
    long register(OutcomeReceiver receiver, OperationTrace trace) {
        if (2 * ++clientCount > clients.length) {
            grow();
        }
        // A ticket is skipped if an older one still has its place.
        do {
            lastTicket++;
        } while (clients[indexOf(lastTicket)] != null);
        clients[indexOf(lastTicket)] = new WaitingClient(lastTicket, receiver, trace);
        return lastTicket;
    }

    private int indexOf(long ticket) {
        return (int) ticket & (clients.length - 1);
    }

    private void grow() {
        @Nullable WaitingClient[] old = clients;
        clients = new WaitingClient[2 * old.length];
        for (WaitingClient client : old) {
            if (client != null) {
                clients[indexOf(client.ticket())] = client;
            }
        }
    }

    void flush() {
        outbox.flush();
    }

    @Override
    public void send(NodeId to, Message message, int timeoutMillis) {
        if (message instanceof PeerMessage.Forwarded result) {
            outbox.answer(to, result, timingOf(result));
        } else {
            outbox.send(to, message, timeoutMillis);
        }
    }

    /// Splits the time spent here into waiting and processing. Network time between this node and replicas is left out:
    /// the forwarding node counts it as part of its own round trip.
    private static Outbox.RequestTiming timingOf(PeerMessage.Forwarded result) {
        LatencyBreakdown latency = new LatencyBreakdown(result.path(), List.of());
        long waitedNanos = latency.nanosOf(TimeKind.WAITING);
        return new Outbox.RequestTiming(
                result.endedNanos() - waitedNanos - latency.nanosOf(TimeKind.PROCESSING), waitedNanos);
    }

    @Override
    public void answer(long ticket, Outcome outcome) {
        WaitingClient client = clients[indexOf(ticket)];
        if (client == null || client.ticket() != ticket) {
            throw new InvariantViolation("an operation was answered twice: " + ticket);
        }
        clients[indexOf(ticket)] = null;
        clientCount--;
        client.trace().answeredAt(clock.nanos());
        client.receiver().onOutcome(outcome, client.trace());
    }
}
