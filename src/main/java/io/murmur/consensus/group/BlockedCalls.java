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

/// The blocking commands of a node's clients, such as `BLPOP`. Not thread-safe.
///
/// Such a command is a series of attempts. Each is an ordinary command, which takes effect once or is answered that
/// there is nothing. The next one follows when the leader [wakes][WaitingLines] it, when the leader changes, and now
/// and then since messages may be lost. Its time ends between attempts only, so nothing is taken for a client that
/// was told nil. No attempt begins for one that has left, or whose node has ended; one that is under way by then
/// may still take an element.
public final class BlockedCalls {
    /// Without being woken a command is tried again after this time at the latest.
    static final int AGAIN_MILLIS_MAX = 6_000;

    private static final int LOOK_MILLIS = 50;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// No answer of a blocking command begins like this.
    private static final Reply NOTHING_YET = new Reply.Truth(false);

    /// Makes an attempt.
    @FunctionalInterface
    public interface Attempts {
        void make(GroupRequest call, GroupMessage.Waiter waiter, int timeoutMillis, CallerStep step);
    }

    private static final class Waiting {
        private final long sinceNanos;
        private final int attemptMillis;
        private GroupRequest call;
        private long timeoutMillis;
        private long againNanos;

        /// Who has answered the last attempt; null while one is under way.
        private @Nullable Served served;

        /// The leader may wake it before the answer to its attempt is here.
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

    /// What the leader answers to an attempt that has found nothing.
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

    public void begin(GroupRequest call, int attemptMillis, CallerStep step) {
        lookNanos = waiting.isEmpty() ? step.now().nanos() : lookNanos;
        waiting.put(call.id(), new Waiting(call, attemptMillis, step.now().nanos()));
        attempts.make(call, new GroupMessage.Waiter(call.id(), 0), attemptMillis, step);
    }

    /// An attempt was answered.
    ///
    /// @param wasResent then the answer may come from the log, and the leader does not know who waits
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
        // Clients that came together are not all tried at the same moment.
        one.againNanos =
                step.now().nanosAfterMillis(AGAIN_MILLIS_MAX - Math.floorMod(id * LOOK_MILLIS, AGAIN_MILLIS_MAX / 2));
        goOn(one, step);
    }

    public void end(long id) {
        waiting.remove(id);
    }

    public void wake(long id, CallerStep step) {
        Waiting one = waiting.get(id);
        if (one != null) {
            one.isWoken = true;
            goOn(one, step);
        }
    }

    /// Ends or repeats the commands that have waited long enough.
    ///
    /// @param leader to whom commands are sent now
    public void tick(NodeId leader, CallerStep step) {
        if (!waiting.isEmpty() && step.now().hasReached(lookNanos)) {
            lookNanos = step.now().nanosAfterMillis(LOOK_MILLIS);
            for (Waiting one : List.copyOf(waiting.values())) {
                one.isWoken |= one.served != null && !one.served.leader().equals(leader);
                goOn(one, step);
            }
        }
    }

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
