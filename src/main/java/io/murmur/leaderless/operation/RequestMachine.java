package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One request in flight. It answers exactly once, under its [Ticket], and is then done.
sealed interface RequestMachine
        permits WriteMachine, ReadMachine, ScanMachine, GapMachine, ForwardMachine, WaitMachine {

    void begin(Now now, Outputs<Outcome> out);

    /// A reply whose correlation names this request, which is not done.
    void on(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out);

    /// Time has passed: ends the request if its deadline has come, or it is in vain.
    default void advance(Predicate<NodeId> isReachable, Now now, Outputs<Outcome> out) {
        Ticket ticket = ticket();
        if (isDone()) {
            return;
        }
        if (ticket != null && (now.hasReached(ticket.deadlineNanos()) || isInVain(isReachable))) {
            end(now, out);
        } else {
            tick(now, out);
        }
    }

    /// Asks again where answers are late.
    void tick(Now now, Outputs<Outcome> out);

    /// Whether it has answered, or another request goes on under its ticket.
    default boolean isDone() {
        Ticket ticket = ticket();
        return ticket != null && ticket.isOver();
    }

    /// Whether too few of the replicas it needs are reachable. Then the request ends at once instead of at its
    /// deadline.
    default boolean isInVain(Predicate<NodeId> isReachable) {
        return false;
    }

    /// Whether this request may be replaced now by one under a later epoch of its partition.
    default boolean mayGoOnAnew() {
        return true;
    }

    /// Another request goes on under its ticket.
    default void abandon() {}

    /// Answers with what is known by now: usually that the client may try again.
    default void end(Now now, Outputs<Outcome> out) {
        Ticket ticket = ticket();
        if (ticket != null) {
            ticket.fail(Failure.TRY_AGAIN, out);
        }
    }

    /// Total size of the objects it has received, in bytes. Never falls.
    default long heldBytes() {
        return 0;
    }

    /// Who gets the outcome; null if nobody waits for one.
    @Nullable
    Ticket ticket();
}
