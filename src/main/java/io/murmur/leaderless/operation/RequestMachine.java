package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The state machine of one request in flight. [CoordinatorMachine] passes replies and timer ticks to it. A request
/// delivers its outcome exactly once, through its [Ticket], and is then done.
sealed interface RequestMachine
        permits EventCreator,
                ParentRequest,
                ReadMachine,
                RunKey,
                PushMachine,
                RowSync,
                GapMachine,
                LinkedRenewals,
                ForwardMachine,
                WaitMachine {

    /// Sends the first messages of the request.
    void begin(Now now, Outputs<Outcome> out);

    /// Handles a replica's reply to this request. It is not called after the request is done.
    void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out);

    /// Handles a timer tick. Ends the request if its deadline has passed or too few replicas are reachable, and
    /// otherwise calls [#tick].
    default void advance(Predicate<NodeId> isReachable, Now now, Outputs<Outcome> out) {
        Ticket ticket = ticket();
        if (isDone()) {
            return;
        }
        if (ticket != null
                && (now.hasReached(ticket.deadlineNanos())
                        || (isQuorumUnreachable(isReachable) && !ticket.waitsOutSilence(now)))) {
            end(now, out);
        } else {
            tick(now, out);
        }
    }

    /// Resends the messages whose replies are overdue.
    void tick(Now now, Outputs<Outcome> out);

    /// Returns whether this request has delivered its outcome, or another request has taken over its ticket.
    default boolean isDone() {
        Ticket ticket = ticket();
        return ticket != null && ticket.isOver();
    }

    /// Returns whether too few of the required replicas are reachable. The request then ends at once instead of
    /// waiting for its deadline.
    default boolean isQuorumUnreachable(Predicate<NodeId> isReachable) {
        return false;
    }

    /// Returns whether the operation may now move to a later epoch of its partition.
    default boolean maySwitchEpoch() {
        return true;
    }

    /// Returns how the operation continues if this request is done without having replied, and otherwise null.
    default @Nullable Successor successor() {
        return null;
    }

    /// Returns whether the request has changed nothing so far, and may be waiting for the events of its session.
    default boolean isBeforeChanges() {
        return false;
    }

    /// Notifies this request that another request takes over its ticket.
    default void abandon() {}

    /// Ends the request with the best outcome known so far. By default, the client is told to try again.
    default void end(Now now, Outputs<Outcome> out) {
        Ticket ticket = ticket();
        if (ticket != null) {
            ticket.fail(Failure.TRY_AGAIN, out);
        }
    }

    /// Returns the number of bytes that handling a reply needs. This is the memory for an object in the reply, or
    /// for an object that must be sent whole because of the reply.
    default long bytesNeededFor(ReplicaReply reply) {
        return reply.objectBytes();
    }

    /// Returns the total size in bytes of the objects that this request has received. The number never decreases.
    default long heldBytes() {
        return 0;
    }

    /// Returns the ticket through which the outcome is delivered, or null if no client or node waits for an outcome.
    @Nullable
    Ticket ticket();
}
