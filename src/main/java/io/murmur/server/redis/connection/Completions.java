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
    /// A value that was read is held twice: as encoded bytes and in decoded form.
    static final int COPIES = 2;

    private final ConcurrentLinkedQueue<PendingOperation> finishedOperations = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWakeUpScheduled = new AtomicBoolean();
    private final Executor loop;
    private final Runnable drainTask;
    private final MemoryBudget.Share budgetShare;
    private volatile boolean closed;

    /// @param drainTask the task that runs on the event loop to take the finished operations
    /// @param budgetShare the connection's part of the memory budget. Outcomes in this queue count towards it
    Completions(Executor loop, Runnable drainTask, MemoryBudget.Share budgetShare) {
        this.loop = loop;
        this.drainTask = drainTask;
        this.budgetShare = budgetShare;
    }

    /// Counts an operation as finished. Returns its outcome, or `OVERLOADED` if the outcome does not fit into the
    /// memory budget. That means "not executed", so it never replaces the outcome of a write.
    Outcome admit(Outcome outcome) {
        budgetShare.end();
        return budgetShare.tryAdmit(weightOf(outcome)) || outcome.writtenContext() != null
                ? outcome
                : new Outcome.Failed(Failure.OVERLOADED);
    }

    /// Estimates the memory of an outcome.
    private static long weightOf(Outcome outcome) {
        return COPIES * OutcomeWeight.of(outcome);
    }

    void add(PendingOperation operation) {
        budgetShare.addQueued(weightOf(operation.outcome()));
        finishedOperations.add(operation);
        // Checking after the add leaves no gap: either `close` sees this operation, or this thread sees `closed`.
        if (closed) {
            discardQueued();
        } else if (isWakeUpScheduled.compareAndSet(false, true)) {
            try {
                loop.execute(drainTask);
            } catch (RejectedExecutionException _) {
                // The event loop has shut down, so the queue would never be drained.
                close();
            }
        }
    }

    /// Drops all queued outcomes, and all that arrive later. Called when the connection is closed.
    void close() {
        closed = true;
        discardQueued();
    }

    private void discardQueued() {
        while (poll() != null) {
            // The connection is closed, so the outcome is dropped. Polling returns its memory to the budget.
        }
    }

    /// Must be called before [#poll], so that operations that finish later wake the event loop again.
    void beginDraining() {
        isWakeUpScheduled.set(false);
    }

    @Nullable
    PendingOperation poll() {
        PendingOperation operation = finishedOperations.poll();
        if (operation != null) {
            budgetShare.addQueued(-weightOf(operation.outcome()));
        }
        return operation;
    }
}
