package io.murmur.actor.coordinator;

import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.TimeKind;
import java.util.List;

/// Executes the outputs of a coordinator's state machine. It sends the machine's messages, and passes each outcome to
/// the client that waits for it. Each coordinator has its own instance.
final class PendingReplies implements Outputs<Outcome> {

    private record WaitingClient(OutcomeReceiver receiver, OperationTrace trace) {}

    private final Outbox outbox;
    private final NodeClock clock;
    private final LookupTable<Long, WaitingClient> clientsByTicket = new LookupTable<>();
    private long lastTicket;

    PendingReplies(Outbox outbox, NodeClock clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    /// Registers a waiting client, and returns its *ticket*: the number with which the state machine reports the
    /// outcome.
    long register(OutcomeReceiver receiver, OperationTrace trace) {
        lastTicket++;
        clientsByTicket.put(lastTicket, new WaitingClient(receiver, trace));
        return lastTicket;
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
        WaitingClient client = clientsByTicket.remove(ticket);
        if (client == null) {
            throw new InvariantViolation("an operation was answered twice: " + ticket);
        }
        client.trace().answeredAt(clock.nanos());
        client.receiver().onOutcome(outcome, client.trace());
    }
}
