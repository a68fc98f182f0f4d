package io.murmur.server.redis.connection;

import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which leaderless operations of one connection may run at the same time. Not thread-safe.
///
/// Operations on different keys run concurrently. Operations on the same key start in the order of their commands:
/// reads may overlap (see [ReadOrder]), but a write runs alone. Without this rule, a pipeline of `SET k 1`, `SET k 2`
/// and `GET k` would be three concurrent operations. The key would get two concurrent values (siblings), and the read
/// could return either of them.
///
/// A script can use any key of its slot, so it runs alone in that slot.
///
/// This class also limits the number of operations in flight.
final class KeyOrder<T extends KeyOrder.Operation> {

    /// An operation that this class schedules.
    interface Operation {

        /// Returns the key of the operation, or null if it has none. An operation without a key is subject only to
        /// the limits.
        @Nullable
        Key key();

        boolean isWrite();

        /// Returns whether the operation can use other keys in the slot of its key.
        boolean usesSlot();
    }

    private final Map<Key, KeyQueue<T>> queues = new HashMap<>();

    /// Empty until the first script, so that other connections do not pay for it.
    private final LookupTable<Integer, SlotQueue<T>> slots = new LookupTable<>();
    /// The operations that do not conflict with earlier ones, and wait only for the limits.
    private final ArrayDeque<T> ready = new ArrayDeque<>();
    private final int inFlightMax;
    private final Predicate<T> hasMemory;
    private final Consumer<T> start;
    private int inFlight;
    private boolean isStarting;
    private boolean tracksSlots;

    /// @param hasMemory tests whether there is enough memory for the outcome of an operation
    /// @param start starts an operation. The operation may finish before `start` returns
    KeyOrder(int inFlightMax, Predicate<T> hasMemory, Consumer<T> start) {
        this.hasMemory = hasMemory;
        this.inFlightMax = inFlightMax;
        this.start = start;
    }

    /// The state of one key. It works like a read-write lock with a queue of waiting operations.
    private static final class KeyQueue<T extends Operation> {
        /// Null until an operation has to wait.
        private @Nullable ArrayDeque<T> waiting;

        private int activeReads;
        private boolean hasActiveWrite;

        ArrayDeque<T> waiting() {
            if (waiting == null) {
                waiting = new ArrayDeque<>(2);
            }
            return waiting;
        }

        @Nullable
        T firstWaiting() {
            return waiting == null ? null : waiting.peek();
        }

        boolean canAcquire(T operation) {
            return !hasActiveWrite && (activeReads == 0 || !operation.isWrite());
        }

        void acquire(T operation) {
            if (operation.isWrite()) {
                hasActiveWrite = true;
            } else {
                activeReads++;
            }
        }

        void release(T operation) {
            if (operation.isWrite()) {
                hasActiveWrite = false;
            } else {
                activeReads--;
            }
        }

        boolean isIdle() {
            return !hasActiveWrite && activeReads == 0;
        }
    }

    /// The state of one slot, which an operation passes on the way to its [KeyQueue].
    private static final class SlotQueue<T extends Operation> {
        private final ArrayDeque<T> waiting = new ArrayDeque<>(0);
        private int busyKeys;
        private boolean isExclusive;

        boolean canEnter(T operation) {
            return busyKeys == 0 || !(isExclusive || operation.usesSlot());
        }
    }

    /// Adds an operation, and starts it at once if possible.
    void admit(T operation) {
        Key key = operation.key();
        if (key == null) {
            ready.add(operation);
            startReady();
            return;
        }
        if (operation.usesSlot() && !tracksSlots) {
            tracksSlots = true;
            queues.keySet().forEach(busy -> slotOf(busy).busyKeys++);
        }
        SlotQueue<T> slot = tracksSlots ? slotOf(key) : null;
        if (slot != null && (!slot.waiting.isEmpty() || !slot.canEnter(operation))) {
            slot.waiting.add(operation);
        } else if (enter(slot, operation)) {
            startReady();
        }
    }

    private SlotQueue<T> slotOf(Key key) {
        SlotQueue<T> slot = slots.get(key.slot());
        if (slot == null) {
            slot = new SlotQueue<>();
            slots.put(key.slot(), slot);
        }
        return slot;
    }

    /// Passes an operation to the queue of its key, and returns whether it is ready.
    private boolean enter(@Nullable SlotQueue<T> slot, T operation) {
        Key key = Objects.requireNonNull(operation.key());
        KeyQueue<T> queue = queues.get(key);
        if (slot != null) {
            slot.isExclusive = operation.usesSlot();
            slot.busyKeys += queue == null ? 1 : 0;
        }
        if (queue == null) {
            queue = new KeyQueue<>();
            queues.put(key, queue);
        }
        // An operation never overtakes waiting ones, even if it could share the lock. That keeps the order.
        if (queue.firstWaiting() != null || !queue.canAcquire(operation)) {
            queue.waiting().add(operation);
            return false;
        }
        queue.acquire(operation);
        ready.add(operation);
        return true;
    }

    /// Returns the operations that wait for a write in flight, oldest first. The caller may remove the first ones to
    /// execute them with that write, and may put operations in front until it calls [#onFinished].
    Deque<T> waitingFor(T write) {
        Key key = write.key();
        KeyQueue<T> queue = key == null ? null : queues.get(key);
        return queue == null ? new ArrayDeque<>(0) : queue.waiting();
    }

    /// Removes a finished operation. Call [#startReady] afterwards to start the operations that waited for it.
    void onFinished(T operation) {
        inFlight--;
        Key key = operation.key();
        if (key != null) {
            release(operation, key);
        }
    }

    private void release(T operation, Key key) {
        KeyQueue<T> queue = queues.get(key);
        if (queue == null) {
            return; // discardWaiting has removed the queue.
        }
        queue.release(operation);
        T next = queue.firstWaiting();
        while (next != null && queue.canAcquire(next)) {
            queue.acquire(next);
            ready.add(next);
            queue.waiting().poll();
            next = queue.firstWaiting();
        }
        if (queue.isIdle()) {
            queues.remove(key);
            if (tracksSlots) {
                leaveSlot(key.slot());
            }
        }
    }

    private void leaveSlot(int number) {
        SlotQueue<T> slot = Objects.requireNonNull(slots.get(number));
        slot.busyKeys--;
        while (!slot.waiting.isEmpty() && slot.canEnter(slot.waiting.element())) {
            enter(slot, slot.waiting.remove());
        }
        if (slot.busyKeys == 0) {
            slots.remove(number);
        }
    }

    /// Starts every operation that may start now. An operation without enough memory for its outcome is skipped and
    /// does not block the others, because the reply to one of those may free the memory.
    void startReady() {
        if (isStarting) {
            // `start` has called back into this class. The loop of the outer call starts the remaining operations.
            return;
        }
        isStarting = true;
        T next = nextReady();
        while (next != null) {
            inFlight++;
            start.accept(next);
            next = nextReady();
        }
        isStarting = false;
    }

    private @Nullable T nextReady() {
        if (inFlight >= inFlightMax || ready.isEmpty()) {
            return null;
        }
        Iterator<T> candidates = ready.iterator();
        while (candidates.hasNext()) {
            T candidate = candidates.next();
            if (hasMemory.test(candidate)) {
                candidates.remove();
                return candidate;
            }
        }
        return null;
    }

    /// Drops all operations that have not started.
    void discardWaiting() {
        ready.clear();
        queues.clear();
        slots.clear();
    }

    /// Returns the number of operations in flight.
    int inFlight() {
        return inFlight;
    }
}
