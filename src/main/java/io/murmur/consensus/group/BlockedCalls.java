package io.murmur.consensus.group;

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
/// waiting. [WaitingLines] is the leader's side. Not thread-safe.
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
    static final int AGAIN_MILLIS_MAX = 6_000;

    /// The interval at which [#tick] checks the waiting commands.
    private static final int LOOK_MILLIS = 50;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The first element of the reply to an attempt that found no data. No real reply of a blocking command starts
    /// with this element.
    private static final Reply NOTHING_YET = new Reply.Truth(false);

    /// Sends one attempt of a blocking command to the group.
    @FunctionalInterface
    public interface Attempts {
        void make(GroupRequest call, GroupMessage.Waiter waiter, int timeoutMillis, CallerStep step);
    }

    /// A blocking command whose client is waiting.
    private static final class Waiting {
        private final long sinceNanos;
        private final int attemptMillis;
        private GroupRequest call;
        /// The timeout that the client asked for, as reported by the leader. It is 0 if there is none or it is not
        /// known yet.
        private long timeoutMillis;
        private long againNanos;

        /// The leader and the timing of the reply to the last attempt, or null while an attempt is in flight.
        private @Nullable Served served;

        /// Whether the next attempt is due. The leader's wake-up message can arrive before its reply to the current
        /// attempt.
        private boolean isWoken;

        private Waiting(GroupRequest call, int attemptMillis, long sinceNanos) {
            this.call = call;
            this.attemptMillis = attemptMillis;
            this.sinceNanos = sinceNanos;
        }
    }

    public final Attempts attempts;
    private final Safeguards safeguards;
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private long lookNanos;

    public BlockedCalls(Attempts attempts, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.attempts = attempts;
    }

    /// Builds the leader's reply to an attempt that found no data. The reply lists [#NOTHING_YET], the client's
    /// timeout, and the arguments of the command for the next attempt.
    public static Reply replyTo(Blocked blocked) {
        List<Reply> parts = new ArrayList<>(List.of(NOTHING_YET, Reply.number(blocked.timeoutMillis())));
        for (int i = 0; i < blocked.again().size(); i++) {
            parts.add(Reply.bulk(blocked.again().at(i)));
        }
        return new Reply.Listing(parts);
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Registers a blocking command and sends its first attempt.
    ///
    /// @param attemptMillis the timeout of each single attempt
    public void begin(GroupRequest call, int attemptMillis, CallerStep step) {
        lookNanos = waiting.isEmpty() ? step.now().nanos() : lookNanos;
        waiting.put(call.id(), new Waiting(call, attemptMillis, step.now().nanos()));
        attempts.make(call, new GroupMessage.Waiter(call.id(), 0), attemptMillis, step);
    }

    /// Handles the reply to an attempt. Passes a real reply on to the client, and otherwise lets the command wait for
    /// its next attempt.
    ///
    /// @param wasResent whether the attempt was sent more than once. The reply may then come from the log, in which
    ///     case the leader has not registered the waiting client. The next attempt therefore starts immediately
    public void answered(long id, Reply reply, Served served, boolean wasResent, CallerStep step) {
        Waiting one = Objects.requireNonNull(waiting.get(id));
        if (!(reply instanceof Reply.Listing(var parts))
                || parts.isEmpty()
                || !parts.getFirst().equals(NOTHING_YET)) {
            end(id);
            step.answer(id, reply, served);
            return;
        }
        one.timeoutMillis = ((Reply.Whole) parts.get(1)).value();
        one.call = one.call.with(new GroupOperation.Command(Request.ofBytes(
                parts.stream().skip(2).map(part -> ((Reply.Bulk) part).bytes()).toArray(byte[][]::new))));
        one.served = served;
        one.isWoken |= wasResent;
        // Spread the retries, so that clients that arrived together do not all retry at the same moment.
        one.againNanos =
                step.now().nanosAfterMillis(AGAIN_MILLIS_MAX - Math.floorMod(id * LOOK_MILLIS, AGAIN_MILLIS_MAX / 2));
        goOn(one, step);
    }

    /// Forgets a command without replying to its client.
    public void end(long id) {
        waiting.remove(id);
    }

    /// Handles the leader's message that the command can now succeed.
    public void wake(long id, CallerStep step) {
        Waiting one = waiting.get(id);
        if (one != null) {
            one.isWoken = true;
            goOn(one, step);
        }
    }

    /// Ends the commands that have timed out, and retries those whose next attempt is due.
    ///
    /// @param leader the replica to which this node currently sends commands
    public void tick(NodeId leader, CallerStep step) {
        if (!waiting.isEmpty() && step.now().hasReached(lookNanos)) {
            lookNanos = step.now().nanosAfterMillis(LOOK_MILLIS);
            for (Waiting one : List.copyOf(waiting.values())) {
                one.isWoken |= one.served != null && !one.served.leader().equals(leader);
                goOn(one, step);
            }
        }
    }

    /// Ends the command, starts its next attempt, or leaves it waiting.
    private void goOn(Waiting one, CallerStep step) {
        Served served = one.served;
        long id = one.call.id();
        long waitedMillis = (step.now().nanos() - one.sinceNanos) / NANOS_PER_MILLI;
        boolean isOver = one.timeoutMillis > 0 && waitedMillis >= one.timeoutMillis;
        if (served == null) {
            if (isOver && !safeguards.has(Safeguard.END_WAIT_BETWEEN_ATTEMPTS)) {
                end(id);
                step.answer(id, Replies.NO_LISTING, new Served(new NodeId(0), 0));
            }
        } else if (isOver || !step.isAwaited(id)) {
            end(id);
            step.answer(id, Replies.NO_LISTING, served);
        } else if (one.isWoken || step.now().hasReached(one.againNanos)) {
            one.isWoken = false;
            one.served = null;
            attempts.make(one.call, new GroupMessage.Waiter(id, waitedMillis), one.attemptMillis, step);
        }
    }
}
