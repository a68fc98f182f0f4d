package io.murmur.server.redis.connection;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.PullLag;
import io.murmur.capacity.Room;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Paces the writes that this node's clients add to one limited namespace in one database. Thread-safe.
///
/// A write waits while eviction is behind. It also waits while the writes in flight exceed a small part of the limit,
/// because the measured size does not include them yet. Otherwise deep pipelines could overshoot a small limit many
/// times over. The same bound applies to the [UnfetchedWrites] of a `passive` namespace.
///
/// Waiting writes start in the order of their arrival.
final class WriteWindow {

    /// The longest wait of a write. It is long enough for the election of a new leader, which then evicts.
    static final int WAIT_SECONDS_MAX = 10;

    /// The writes in flight may hold one in this number of the limit's bytes, but at least [#BYTES_MIN].
    private static final int LIMIT_DIVISOR = 100;

    static final long BYTES_MIN = 64 << 10;

    private static final long WAIT_NANOS_MAX = WAIT_SECONDS_MAX * 1_000_000_000L;

    /// How long the window may stay full before it stops counting the writes in flight. They may be stuck at a
    /// partition without a leader, or behind a client that reads no replies, and must not hold up all others.
    static final long STALL_NANOS = 250_000_000;

    private final NamespaceCapacity capacity;
    private final int database;
    private final LongSupplier nanoClock;

    // The following fields, and those of the tickets, are guarded by `this`.
    private final SequencedSet<Ticket> waiting = new LinkedHashSet<>();
    private final @Nullable UnfetchedWrites unfetched;
    private long bytesInFlight;
    private boolean isPolling;

    /// The number of stalls. `bytesInFlight` counts only the writes that have entered since the last one.
    private long generation;

    /// The time since which no waiting write has started.
    private long stalledSinceNanos;

    /// @param lag the lag of the other replicas in a `passive` namespace, and otherwise null
    WriteWindow(NamespaceCapacity capacity, int database, @Nullable PullLag lag, LongSupplier nanoClock) {
        this.unfetched = lag == null ? null : new UnfetchedWrites(lag);
        this.capacity = capacity;
        this.database = database;
        this.nanoClock = nanoClock;
    }

    Ticket newTicket(long bytes) {
        return new Ticket(bytes);
    }

    /// The place of one write in the window.
    final class Ticket {
        private final long bytes;
        private boolean isInFlight;
        private long enteredGeneration;
        private long deadlineNanos;
        private @Nullable Consumer<Boolean> onTurn;

        private Ticket(long bytes) {
            this.bytes = bytes;
        }

        /// Lets the write start if it need not wait, and returns whether it may.
        boolean tryEnter() {
            synchronized (WriteWindow.this) {
                if (waiting.isEmpty() && isOpen()) {
                    enter();
                }
                return isInFlight;
            }
        }

        private void enter() {
            isInFlight = true;
            enteredGeneration = generation;
            bytesInFlight += bytes;
        }

        /// Queues the write.
        ///
        /// @param timer runs a task after a short delay
        /// @param receiver gets true when the write may start, or false when it has waited too long. It is
        ///     called on any thread, and must not block
        void await(Consumer<Runnable> timer, Consumer<Boolean> receiver) {
            synchronized (WriteWindow.this) {
                onTurn = receiver;
                long nowNanos = nanoClock.getAsLong();
                deadlineNanos = nowNanos + WAIT_NANOS_MAX;
                stalledSinceNanos = waiting.isEmpty() ? nowNanos : stalledSinceNanos;
                waiting.add(this);
                if (!isPolling) {
                    isPolling = true;
                    timer.accept(() -> poll(timer));
                }
            }
        }

        private void endWait() {
            waiting.remove(this);
            if (onTurn != null) {
                onTurn.accept(isInFlight);
            }
        }

        /// Records that the write has its reply, or that its client is gone. Further calls have no effect.
        void leave() {
            synchronized (WriteWindow.this) {
                if (isInFlight) {
                    isInFlight = false;
                    bytesInFlight -= enteredGeneration == generation ? bytes : 0;
                    if (unfetched != null) {
                        unfetched.add(bytes, nanoClock.getAsLong());
                    }
                    admitWaiting();
                } else {
                    waiting.remove(this);
                }
            }
        }
    }

    private boolean isOpen() {
        long bytesMax = Math.max(BYTES_MIN, capacity.bytesMax(database) / LIMIT_DIVISOR);
        return bytesInFlight < bytesMax
                && (unfetched == null || unfetched.bytesAt(nanoClock.getAsLong()) < bytesMax)
                && capacity.room(database) != Room.EVICTION_BEHIND;
    }

    private void admitWaiting() {
        while (!waiting.isEmpty() && isOpen()) {
            Ticket ticket = waiting.getFirst();
            stalledSinceNanos = nanoClock.getAsLong();
            ticket.enter();
            ticket.endWait();
        }
    }

    /// Checks whether eviction has caught up. One timer serves all waiting writes.
    private synchronized void poll(Consumer<Runnable> timer) {
        long nowNanos = nanoClock.getAsLong();
        if (!waiting.isEmpty() && nowNanos - stalledSinceNanos >= STALL_NANOS) {
            generation++;
            bytesInFlight = 0;
        }
        admitWaiting();
        while (!waiting.isEmpty() && nowNanos - waiting.getFirst().deadlineNanos >= 0) {
            waiting.getFirst().endWait();
        }
        isPolling = !waiting.isEmpty();
        if (isPolling) {
            timer.accept(() -> poll(timer));
        }
    }
}
