package io.murmur.server.redis.connection;

import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which operations of one connection may run at the same time. Not thread-safe.
///
/// Operations on different keys run concurrently. Operations on one key start in the order of their commands: reads
/// run beside each other, a write runs alone. Without this rule, a pipelined `SET k 1`, `SET k 2`, `GET k` would be
/// three concurrent operations, with two siblings and a read of either as their result. A limit bounds the number of
/// running operations.
final class KeyOrder<T extends KeyOrder.Member> {

    /// An operation to be ordered.
    interface Member {

        /// The key of the operation; null if it has none, so that only the limit applies to it.
        @Nullable
        Key key();

        boolean isWrite();
    }

    private final LookupTable<Key, Line<T>> lines = new LookupTable<>();
    private final ArrayDeque<T> ready = new ArrayDeque<>();
    private final int inFlightMax;
    private final Predicate<T> hasRoom;
    private final Consumer<T> start;
    private int inFlight;
    private boolean starting;

    /// An empty order.
    ///
    /// @param hasRoom whether there is memory for the outcome of an operation
    /// @param start starts an operation, which may finish before `start` returns
    KeyOrder(int inFlightMax, Predicate<T> hasRoom, Consumer<T> start) {
        this.hasRoom = hasRoom;
        this.inFlightMax = inFlightMax;
        this.start = start;
    }

    /// The operations on one key.
    private static final class Line<T extends Member> {
        private final ArrayDeque<T> waiting = new ArrayDeque<>(2);
        private int reading;
        private boolean writing;

        boolean admits(T operation) {
            return !writing && (reading == 0 || !operation.isWrite());
        }

        void enter(T operation) {
            if (operation.isWrite()) {
                writing = true;
            } else {
                reading++;
            }
        }

        void leave(T operation) {
            if (operation.isWrite()) {
                writing = false;
            } else {
                reading--;
            }
        }

        boolean isIdle() {
            return !writing && reading == 0;
        }
    }

    void admit(T operation) {
        Key key = operation.key();
        if (key != null) {
            Line<T> line = lines.get(key);
            if (line == null) {
                line = new Line<>();
                lines.put(key, line);
            }
            if (!line.waiting.isEmpty() || !line.admits(operation)) {
                line.waiting.add(operation);
                return;
            }
            line.enter(operation);
        }
        ready.add(operation);
        startReady();
    }

    /// Removes a finished operation. Call [#startReady] afterwards to start those that waited for it.
    void finished(T operation) {
        inFlight--;
        Key key = operation.key();
        if (key != null) {
            leave(operation, key);
        }
    }

    private void leave(T operation, Key key) {
        Line<T> line = lines.get(key);
        if (line == null) {
            return; // Everything that waited was discarded.
        }
        line.leave(operation);
        T next = line.waiting.peek();
        while (next != null && line.admits(next)) {
            line.enter(next);
            ready.add(next);
            line.waiting.poll();
            next = line.waiting.peek();
        }
        if (line.isIdle()) {
            lines.remove(key);
        }
    }

    /// Starts every operation that may start now. One without room for its outcome is skipped, not waited for: a later
    /// one may be the one whose reply frees memory.
    void startReady() {
        if (starting) {
            return;
        }
        starting = true;
        T next = nextReady();
        while (next != null) {
            inFlight++;
            start.accept(next);
            next = nextReady();
        }
        starting = false;
    }

    private @Nullable T nextReady() {
        if (inFlight >= inFlightMax) {
            return null;
        }
        Iterator<T> candidates = ready.iterator();
        while (candidates.hasNext()) {
            T candidate = candidates.next();
            if (hasRoom.test(candidate)) {
                candidates.remove();
                return candidate;
            }
        }
        return null;
    }

    /// Drops all operations that have not started.
    void discardWaiting() {
        ready.clear();
        lines.clear();
    }

    /// Number of running operations.
    int inFlight() {
        return inFlight;
    }
}
