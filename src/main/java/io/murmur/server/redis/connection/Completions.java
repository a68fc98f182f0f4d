package io.murmur.server.redis.connection;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A queue of finished operations of one connection. Any thread adds; the connection's event loop takes.
///
/// The event loop is woken once for all operations that finish before it looks at the queue, so that their replies are
/// written together.
final class Completions {

    private final ConcurrentLinkedQueue<PendingOperation> done = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean wakes = new AtomicBoolean();
    private final Executor loop;
    private final Runnable work;
    private final MemoryBudget.Share share;
    private volatile boolean closed;

    /// @param share memory budget of the connection; outcomes in this queue count towards it
    Completions(Executor loop, Runnable work, MemoryBudget.Share share) {
        this.loop = loop;
        this.work = work;
        this.share = share;
    }

    /// The outcome itself, or a failure if the memory budget has no room for it.
    Outcome admitted(Outcome outcome) {
        share.end();
        return share.admits(weightOf(outcome)) ? outcome : new Outcome.Failed(Failure.OVERLOADED);
    }

    /// A value that was read is held twice: as encoded bytes and as decoded values.
    private static long weightOf(Outcome outcome) {
        return 2 * OutcomeWeight.of(outcome);
    }

    void add(PendingOperation operation) {
        share.pass(weightOf(operation.outcome()));
        done.add(operation);
        if (closed) {
            discard();
        } else if (wakes.compareAndSet(false, true)) {
            try {
                loop.execute(work);
            } catch (RejectedExecutionException _) {
                close();
            }
        }
    }

    /// The connection is gone. Outcomes that arrive from now on are dropped.
    void close() {
        closed = true;
        discard();
    }

    private void discard() {
        while (poll() != null) {
            // The connection is closed, so nobody will take this outcome. Return its memory to the budget.
        }
    }

    /// Must be called before [#poll], so that operations that finish later wake the event loop again.
    void beginTaking() {
        wakes.set(false);
    }

    @Nullable
    PendingOperation poll() {
        PendingOperation operation = done.poll();
        if (operation != null) {
            share.pass(-weightOf(operation.outcome()));
        }
        return operation;
    }
}
