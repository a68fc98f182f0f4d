package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The caller's side of blocking commands such as `BLPOP`: tracks the commands for which this node's clients are
/// waiting. `WaitQueues` is the leader's side. Not thread-safe.
///
/// A blocking command is a series of attempts. Each attempt is an ordinary command, which either takes effect once or
/// gets the reply that there is no data yet. This class starts the next attempt in three cases:
///
/// - the leader wakes the client, because one of its keys has changed,
/// - the group has a new leader,
/// - a few seconds have passed, because the leader's message may have been lost.
///
/// A command times out only between two attempts. An element is therefore never removed for a client that has
/// received nil. No attempt starts after the client has disconnected or its node has stopped, but an attempt that is
/// in flight at that time may still remove an element.
public final class BlockedCalls {
    /// The longest time between two attempts of a command that the leader does not wake.
    public static final int RETRY_MILLIS_MAX = 6_000;

    /// The interval at which [#tick] checks the waiting commands.
    private static final int CHECK_INTERVAL_MILLIS = 50;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The first element of the reply to an attempt that found no data. No real reply of a blocking command starts
    /// with this element.
    private static final Reply NOTHING_YET = new Reply.Bool(false);

    /// Sends one attempt of a blocking command to the group.
    @FunctionalInterface
    public interface AttemptSender {
        void send(GroupRequest request, GroupMessage.Waiter waiter, int timeoutMillis, CallerStep step);
    }

    /// A blocking command whose client is waiting.
    private static final class BlockedCommand {
        private final long startNanos;
        private final int attemptTimeoutMillis;
        private GroupRequest request;
        /// The timeout that the client asked for, as reported by the leader. It is 0 if there is none or it is not
        /// known yet.
        private long timeoutMillis;
        private long nextRetryNanos;

        /// The leader and the timing of the reply to the last attempt, or null while an attempt is in flight.
        private @Nullable Served served;

        /// Whether the next attempt is due. The leader's wake-up message can arrive before its reply to the current
        /// attempt.
        private boolean isWoken;

        private BlockedCommand(GroupRequest request, int attemptTimeoutMillis, long startNanos) {
            this.request = request;
            this.attemptTimeoutMillis = attemptTimeoutMillis;
            this.startNanos = startNanos;
        }
    }

    public final AttemptSender attemptSender;
    private final Safeguards safeguards;
    private final Map<Long, BlockedCommand> commandsById = new LinkedHashMap<>();
    private long nextCheckNanos;

    public BlockedCalls(AttemptSender attemptSender, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.attemptSender = attemptSender;
    }

    /// Builds the leader's reply to an attempt that found no data. The reply lists [#NOTHING_YET], the client's
    /// timeout, and the arguments of the command for the next attempt.
    public static Reply noDataReply(Blocked blocked) {
        return noDataReply(blocked.timeoutMillis(), blocked.retryCommand());
    }

    private static Reply noDataReply(long timeoutMillis, Request retryCommand) {
        List<Reply> parts = new ArrayList<>(List.of(NOTHING_YET, Reply.number(timeoutMillis)));
        for (int i = 0; i < retryCommand.size(); i++) {
            parts.add(Reply.bulk(retryCommand.bytesAt(i)));
        }
        return new Reply.Array(parts);
    }

    /// Returns the reply to a command that is no longer awaited. That of `XREAD` has its [#retryCommandIn], so that a
    /// move of keys can start it again with the ids that `$` meant at first.
    public static Reply interruptedReply(Request retryCommand) {
        return retryCommand.is(0, "XREAD") ? noDataReply(0, retryCommand) : Replies.NULL_ARRAY;
    }

    /// Returns the command for the next attempt if a reply says that there is no data yet, and otherwise null.
    public static @Nullable Request retryCommandIn(Reply reply) {
        return reply instanceof Reply.Array(var parts)
                        && !parts.isEmpty()
                        && parts.getFirst().equals(NOTHING_YET)
                ? Request.ofBytes(parts.stream()
                        .skip(2)
                        .map(part -> ((Reply.Bulk) part).bytes())
                        .toArray(byte[][]::new))
                : null;
    }

    public boolean isEmpty() {
        return commandsById.isEmpty();
    }

    /// Registers a blocking command and sends its first attempt.
    ///
    /// @param attemptTimeoutMillis the timeout of each single attempt
    public void begin(GroupRequest request, int attemptTimeoutMillis, CallerStep step) {
        nextCheckNanos = commandsById.isEmpty() ? step.now().nanos() : nextCheckNanos;
        commandsById.put(
                request.id(),
                new BlockedCommand(request, attemptTimeoutMillis, step.now().nanos()));
        attemptSender.send(request, new GroupMessage.Waiter(request.id(), 0), attemptTimeoutMillis, step);
    }

    /// Handles the reply to an attempt. Passes a real reply on to the client, and otherwise lets the command wait for
    /// its next attempt.
    ///
    /// @param wasResent whether the attempt was sent more than once. The reply may then come from the log, in which
    ///     case the leader has not registered the waiting client. The next attempt therefore starts immediately
    public void onReply(long id, Reply reply, Served served, boolean wasResent, CallerStep step) {
        BlockedCommand command = Objects.requireNonNull(commandsById.get(id));
        Request retryCommand = retryCommandIn(reply);
        if (retryCommand == null) {
            remove(id);
            step.answer(id, reply, served);
            return;
        }
        command.timeoutMillis = ((Reply.Int) ((Reply.Array) reply).elements().get(1)).value();
        command.request = command.request.withOperation(new GroupOperation.Command(retryCommand));
        command.served = served;
        command.isWoken |= wasResent;
        // Spread the retries, so that clients that arrived together do not all retry at the same moment.
        command.nextRetryNanos = step.now()
                .nanosAfterMillis(RETRY_MILLIS_MAX - Math.floorMod(id * CHECK_INTERVAL_MILLIS, RETRY_MILLIS_MAX / 2));
        advance(command, step);
    }

    /// Forgets a command without replying to its client.
    public void remove(long id) {
        commandsById.remove(id);
    }

    /// Handles the leader's message that the command can now succeed.
    public void wake(long id, CallerStep step) {
        BlockedCommand command = commandsById.get(id);
        if (command != null) {
            command.isWoken = true;
            advance(command, step);
        }
    }

    /// Ends the commands that have timed out, and retries those whose next attempt is due.
    ///
    /// @param leader the replica to which this node currently sends commands
    public void tick(NodeId leader, CallerStep step) {
        if (!commandsById.isEmpty() && step.now().hasReached(nextCheckNanos)) {
            nextCheckNanos = step.now().nanosAfterMillis(CHECK_INTERVAL_MILLIS);
            for (BlockedCommand command : List.copyOf(commandsById.values())) {
                // A new leader does not know the waiting clients, so they must register with another attempt.
                command.isWoken |=
                        command.served != null && !command.served.leader().equals(leader);
                advance(command, step);
            }
        }
    }

    /// Ends the command, starts its next attempt, or leaves it waiting.
    private void advance(BlockedCommand command, CallerStep step) {
        Served served = command.served;
        long id = command.request.id();
        long waitedMillis = (step.now().nanos() - command.startNanos) / NANOS_PER_MILLI;
        boolean hasTimedOut = command.timeoutMillis > 0 && waitedMillis >= command.timeoutMillis;
        if (served == null) {
            // An attempt is in flight, so the command must not time out now. Only tests switch this safeguard off.
            if (hasTimedOut && !safeguards.has(Safeguard.END_WAIT_BETWEEN_ATTEMPTS)) {
                remove(id);
                step.answer(id, Replies.NULL_ARRAY, new Served(new NodeId(0), 0));
            }
        } else if (hasTimedOut || !step.isAwaited(id)) {
            remove(id);
            step.answer(
                    id,
                    hasTimedOut
                            ? Replies.NULL_ARRAY
                            : interruptedReply(command.request.commands().getFirst()),
                    served);
        } else if (command.isWoken || step.now().hasReached(command.nextRetryNanos)) {
            command.isWoken = false;
            command.served = null;
            attemptSender.send(
                    command.request, new GroupMessage.Waiter(id, waitedMillis), command.attemptTimeoutMillis, step);
        }
    }
}
