package io.murmur.actor.coordinator;

import io.murmur.actor.Inbox;
import io.murmur.actor.NodeClock;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;

/// Distributes client operations and replica replies among the [CoordinatorActor]s of a node. Thread-safe.
///
/// All operations on a slot go to the same coordinator, so that those from one connection keep their order, and a
/// program follows the earlier writes of all its keys. A reply is routed by its correlation id, which contains the
/// index of the coordinator, see [DialogueTable#requesterOf].
public final class Coordinators implements ClientOperations {

    /// The maximum number of coordinators. In correlation ids, they use the sender indexes below this number.
    public static final int COUNT_MAX = 15;

    /// The sender index of the background actor, which sends requests to replicas like a coordinator.
    public static final int BACKGROUND_INDEX = COUNT_MAX;

    /// The inbox capacity for each operation in flight. An operation has only a few replies, so they always fit.
    private static final int COMMANDS_PER_OPERATION = 16;
    /// The most new operations in an inbox. The coordinator soon takes them, and lets them wait if it is busy.
    private static final int QUEUED_OPERATIONS_MAX = 1 << 16;

    /// Total size of the objects that may wait in an inbox before further reads from disk should pause.
    private static final long BACKLOG_BYTES_MAX = 8L << 20;

    private final List<Inbox<CoordinatorActor.Command>> inboxes;

    private final NodeClock clock;

    /// Creates the inboxes of the coordinators.
    ///
    /// @param count the number of coordinators, from 1 to [#COUNT_MAX]
    /// @param inFlightMax the maximum number of operations in flight per coordinator
    /// @param clock provides the arrival time of operations
    public Coordinators(int count, int inFlightMax, NodeClock clock) {
        this.clock = clock;
        this.inboxes = new ArrayList<>(count);

        for (int i = 0; i < count; i++) {
            inboxes.add(
                    new Inbox<>(QUEUED_OPERATIONS_MAX + COMMANDS_PER_OPERATION * inFlightMax, Coordinators::bytesOf));
        }
    }

    private static long bytesOf(CoordinatorActor.Command command) {
        return command instanceof CoordinatorActor.Command.Input(CoordinatorInput.Replied(_, var reply, _))
                ? reply.objectBytes()
                : 0;
    }

    /// Returns whether reads from disk should pause, because too many objects that were read earlier still wait for
    /// a coordinator.
    public boolean areBehind() {
        for (Inbox<CoordinatorActor.Command> inbox : inboxes) {
            if (inbox.bytes() > BACKLOG_BYTES_MAX) {
                return true;
            }
        }
        return false;
    }

    public int count() {
        return inboxes.size();
    }

    Inbox<CoordinatorActor.Command> inbox(int index) {
        return inboxes.get(index);
    }

    /// Returns whether a reply with this correlation id is meant for the background actor.
    public static boolean isForBackgroundActor(long correlation) {
        return DialogueTable.componentOf(correlation) == BACKGROUND_INDEX;
    }

    @Override
    public void submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver) {
        Inbox<CoordinatorActor.Command> inbox = inboxes.get(indexOf(operation));
        // New operations may fill only a part of the inbox. The rest is reserved for replies.
        boolean isAccepted = inbox.size() < QUEUED_OPERATIONS_MAX
                && inbox.offer(new CoordinatorActor.Command.Submit(operation, timeoutMillis, receiver, clock.nanos()));
        if (!isAccepted) {
            receiver.onOutcome(new Outcome.Failed(Failure.OVERLOADED), null);
        }
    }

    private int indexOf(ClientOperation operation) {
        return switch (operation) {
            case ClientOperation.OfKey ofKey -> ofKey.key().slot() % inboxes.size();
            case ClientOperation.List list -> list.partition() % inboxes.size();
            case ClientOperation.Count count -> count.partition() % inboxes.size();
            case ClientOperation.Confirm confirm -> confirm.partition() % inboxes.size();
        };
    }

    /// Delivers an operation that another node has forwarded.
    public boolean deliver(CoordinatorInput input, ClientOperation operation) {
        return inboxes.get(indexOf(operation)).offer(new CoordinatorActor.Command.Input(input));
    }

    /// Delivers a reply, or the result of a forwarded operation, to the coordinator that created `correlation`. If
    /// the id is from an earlier start of the process, an arbitrary coordinator receives the input and ignores it.
    public boolean deliver(CoordinatorInput input, long correlation) {
        return inboxes.get(DialogueTable.componentOf(correlation) % inboxes.size())
                .offerFirst(new CoordinatorActor.Command.Input(input));
    }

    /// Delivers an input that any coordinator can handle.
    public boolean deliverToAny(CoordinatorInput input) {
        return inboxes.getFirst().offer(new CoordinatorActor.Command.Input(input));
    }
}
