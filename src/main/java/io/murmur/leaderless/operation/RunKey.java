package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.Element;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.OperationTrace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One operation of a run. This class only records the operation's progress, and [Runs] makes the decisions. It
/// occupies an entry of the [RequestTable]. If the operation leaves its run, its own state machine can take over
/// that entry.
final class RunKey implements RequestMachine {

    private final Ticket ticket;
    private final ClientOperation.OfKey operation;
    private final RunPlan plan;
    private final long correlation;
    /// The element that a read of a large collection looks up, or null.
    private final @Nullable Element element;

    /// The trace that this key shares with other keys of its run. It is null until its first run has started.
    private @Nullable OperationTrace trace;
    /// When the current step began.
    private Now since;

    private final long deadlineNanos;
    /// The result of the first step: a new event, or the local object or element.
    private @Nullable ReplicaReply local;
    /// The replicas that have the object of that result, as a bit set over [RunPlan#asked].
    private int confirmed;

    private @Nullable Successor successor;

    RunKey(
            Ticket ticket,
            ClientOperation.OfKey operation,
            @Nullable Element element,
            RunPlan plan,
            long correlation,
            Now now) {
        this.ticket = ticket;
        this.operation = operation;
        this.plan = plan;
        this.element = element;
        this.correlation = correlation;
        this.since = now;
        this.deadlineNanos = ticket.deadlineNanos();
    }

    ClientOperation.OfKey operation() {
        return operation;
    }

    @Nullable
    Element element() {
        return element;
    }

    RunPlan plan() {
        return plan;
    }

    long correlation() {
        return correlation;
    }

    /// Returns the time at which the current step has taken `millis`, or the deadline if that is earlier.
    long lateNanos(long millis) {
        long nanos = since.nanosAfterMillis(millis);
        return nanos - deadlineNanos < 0 ? nanos : deadlineNanos;
    }

    OperationTrace trace() {
        return Objects.requireNonNull(trace);
    }

    boolean hasStarted() {
        return trace != null;
    }

    void setTrace(OperationTrace shared) {
        trace = shared;
    }

    @Nullable
    ReplicaReply local() {
        return local;
    }

    void setLocal(ReplicaReply result, Now now) {
        local = result;
        since = now;
    }

    /// Counts a replica, and returns whether the quorum is complete.
    boolean confirm(NodeId replica) {
        int index = plan.asked().indexOf(replica);
        confirmed |= index < 0 ? 0 : 1 << index;
        return Integer.bitCount(confirmed) >= plan.quorum();
    }

    /// Replays the replies received so far to the machine that takes over. The machine's messages are discarded,
    /// because the run has already sent them.
    void replayTo(RequestMachine machine) {
        Outputs<Outcome> nowhere = (_, _, _) -> {};
        machine.begin(since, nowhere);
        if (local instanceof ReplicaReply.EventCreated) {
            machine.onReply(plan.target().self(), local, since, nowhere);
        } else if (local instanceof ReplicaReply.Held held && machine instanceof ReadMachine reader) {
            reader.adoptComparison(held.object());
        }

        for (int index = 0; index < plan.asked().size(); index++) {
            if ((confirmed & 1 << index) != 0) {
                machine.onReply(plan.asked().get(index), new ReplicaReply.Stored(correlation), since, nowhere);
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {}

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {}

    @Override
    public void tick(Now now, Outputs<Outcome> out) {}

    /// Passes the lookup of an element, or the read before a write, to the general route. For an element, a read of
    /// the whole key would only find that the key is a large collection.
    void passToGeneralRoute() {
        successor = new Successor.GeneralRoute(new LaneWork(operation, null), element != null);
    }

    @Override
    public @Nullable Successor successor() {
        return successor;
    }

    /// Ignores the ticket, because [Runs] removes a key from the table when it has its outcome.
    @Override
    public boolean isDone() {
        return successor != null;
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }
}
