package io.murmur.server.redis.connection;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The queue of finished operations of one connection. Any thread may add to it, and the connection's event loop
/// takes from it.
///
/// The event loop is woken only once for all operations that finish before it reads the queue, so their replies are
/// written together.
final class Completions {

    private final ConcurrentLinkedQueue<PendingOperation> done = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWakeUpScheduled = new AtomicBoolean();
    private final Executor loop;
    private final Runnable work;
    private final MemoryBudget.Share share;
    private volatile boolean closed;

    /// @param work the task that runs on the event loop to take the finished operations
    /// @param share the connection's part of the memory budget. Outcomes in this queue count towards it
    Completions(Executor loop, Runnable work, MemoryBudget.Share share) {
        this.loop = loop;
        this.work = work;
        this.share = share;
    }

    /// Counts an operation as finished. Returns its outcome, or `OVERLOADED` if the outcome does not fit into the
    /// memory budget.
    Outcome admit(Outcome outcome) {
        share.end();
        return share.admits(weightOf(outcome)) ? outcome : new Outcome.Failed(Failure.OVERLOADED);
    }

    /// Estimates the memory of an outcome. A value that was read is held twice: as encoded bytes and in decoded form.
    private static long weightOf(Outcome outcome) {
        return 2 * OutcomeWeight.of(outcome);
    }

    void add(PendingOperation operation) {
        share.addQueued(weightOf(operation.outcome()));
        done.add(operation);
        // Checking after the add leaves no gap: either `close` sees this operation, or this thread sees `closed`.
        if (closed) {
            discard();
        } else if (isWakeUpScheduled.compareAndSet(false, true)) {
            try {
                loop.execute(work);
            } catch (RejectedExecutionException _) {
                // The event loop has shut down, so the queue would never be drained.
                close();
            }
        }
    }

    /// Drops all queued outcomes, and all that arrive later. Called when the connection is closed.
    void close() {
        closed = true;
        discard();
    }

    private void discard() {
        while (poll() != null) {
            // The connection is closed, so the outcome is dropped. Polling returns its memory to the budget.
        }
    }

    /// Must be called before [#poll], so that operations that finish later wake the event loop again.
    void beginTaking() {
        isWakeUpScheduled.set(false);
    }

    @Nullable
    PendingOperation poll() {
        PendingOperation operation = done.poll();
        if (operation != null) {
            share.addQueued(-weightOf(operation.outcome()));
        }
        return operation;
    }
}
