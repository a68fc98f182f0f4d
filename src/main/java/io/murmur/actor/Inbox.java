package io.murmur.actor;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// A bounded queue of commands for one actor, which drains it in batches. The actor's own mailbox holds at most one
/// wake-up message, however many commands wait here. So the commands that arrive while the actor is busy become its
/// next batch (natural batching).
///
/// Any thread may offer commands; only the owner drains them.
///
/// @param <C> the owner's commands
public final class Inbox<C> {

    /// A command that counts as several, towards the capacity and the size of a batch.
    public interface Counted {
        int count();
    }

    /// The wake-ups that [#wakeAfter] holds back on the current thread.
    private static final ScopedValue<List<Runnable>> HELD_WAKE_UPS = ScopedValue.newInstance();

    private final int capacity;
    private final Queue<C> normalQueue = new ConcurrentLinkedQueue<>();
    private final Queue<C> priorityQueue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final ToLongFunction<? super C> weigher;
    private final Executor waker;
    private final AtomicBoolean isWakePending = new AtomicBoolean();
    private final AtomicBoolean hasOverflowed = new AtomicBoolean();
    private volatile Runnable wakeCallback = () -> {};

    /// Creates an inbox that does not track the memory of its commands.
    ///
    /// @param capacity the maximum number of waiting commands; more are refused
    public Inbox(int capacity) {
        this(capacity, _ -> 0);
    }

    /// Creates an inbox.
    ///
    /// @param weigher returns the number of bytes that a command keeps in memory, see [#bytes]
    public Inbox(int capacity, ToLongFunction<? super C> weigher) {
        this(capacity, weigher, Runnable::run);
    }

    /// Creates an inbox whose owner is woken through `waker`, which may wait for the sender's further commands.
    public Inbox(int capacity, ToLongFunction<? super C> weigher, Executor waker) {
        this.waker = waker;
        this.capacity = capacity;
        this.weigher = weigher;
    }

    /// Sets the callback that wakes the owner, and calls it once for the commands that are already queued.
    public void attach(Runnable ownerWake) {
        wakeCallback = ownerWake;
        isWakePending.set(true);
        ownerWake.run();
    }

    /// Adds a command.
    ///
    /// @return false if the inbox is full; then the command was not added
    public boolean offer(C command) {
        return offer(command, normalQueue, capacity);
    }

    /// Like [#offer], but also uses a reserve that is as large as the capacity.
    public boolean offerWithReserve(C command) {
        return offer(command, normalQueue, 2 * capacity);
    }

    /// Adds a command ahead of all commands that were added by [#offer]. Use it for commands that complete work,
    /// such as replies. If they waited behind commands that start work, the amount of work in progress would keep
    /// growing.
    public boolean offerFirst(C command) {
        return offer(command, priorityQueue, capacity);
    }

    private boolean offer(C command, Queue<C> queue, int limit) {
        int count = countOf(command);
        if (size.getAndAdd(count) >= limit) {
            size.addAndGet(-count);
            hasOverflowed.set(true);
            return false;
        }
        bytes.addAndGet(weigher.applyAsLong(command));
        queue.add(command);
        wakeOnce();
        return true;
    }

    private static int countOf(Object command) {
        return command instanceof Counted counted ? counted.count() : 1;
    }

    private void wakeOnce() {
        // The plain read avoids a contended write while a wake-up is pending.
        if (!isWakePending.get() && isWakePending.compareAndSet(false, true)) {
            if (HELD_WAKE_UPS.isBound()) {
                HELD_WAKE_UPS.get().add(() -> waker.execute(wakeCallback));
            } else {
                waker.execute(wakeCallback);
            }
        }
    }

    /// Runs `sender`, and only then wakes the owners of the inboxes to which it has added commands. An owner that is
    /// woken at the first command often takes the sender's core, and then handles that command as a batch of its
    /// own.
    public static void wakeAfter(Runnable sender) {
        List<Runnable> wakeUps = new ArrayList<>(2);
        try {
            ScopedValue.where(HELD_WAKE_UPS, wakeUps).run(sender);
        } finally {
            wakeUps.forEach(Runnable::run);
        }
    }

    /// Passes at most `max` commands to `handler`. Commands from [#offerFirst] come first. Apart from that, the
    /// commands of each sender keep their order. If commands remain, or arrive in the meantime, the owner is woken
    /// again.
    public void drain(int max, Consumer<? super C> handler) {
        drainWhile(max, command -> {
            handler.accept(command);
            return true;
        });
    }

    /// Like [#drain], but stops when `handler` returns false.
    public void drainWhile(int max, Predicate<? super C> handler) {
        // This must come first: a command that is added from now on wakes the owner again, so none is missed.
        isWakePending.set(false);
        pollBatch(max, handler);
        wakeIfNotEmpty();
    }

    /// Works like [#drain], but does not wake the owner again until it calls [#release]. The owner uses this while
    /// it is busy with the batch.
    ///
    /// @param handler returns whether it accepts more commands
    public void drainAndHold(int max, Predicate<? super C> handler) {
        // While the flag is set, senders do not wake the owner.
        isWakePending.set(true);
        pollBatch(max, handler);
    }

    /// Marks the owner as free again. If commands are queued, the owner is woken. It runs after the other actors
    /// that are already scheduled, so more commands can join its next batch until then.
    public void release() {
        isWakePending.set(false);
        wakeIfNotEmpty();
    }

    private void pollBatch(int max, Predicate<? super C> handler) {
        boolean wantsMore = true;
        for (int taken = 0; wantsMore && taken < max; ) {
            C urgent = priorityQueue.poll();
            C next = urgent == null ? normalQueue.poll() : urgent;
            if (next == null) {
                return;
            }
            taken += countOf(next);
            size.addAndGet(-countOf(next));
            bytes.addAndGet(-weigher.applyAsLong(next));
            wantsMore = handler.test(next);
        }
    }

    private void wakeIfNotEmpty() {
        if (!priorityQueue.isEmpty() || !normalQueue.isEmpty()) {
            wakeOnce();
        }
    }

    /// Returns the number of bytes that the queued commands keep in memory.
    public long bytes() {
        return bytes.get();
    }

    /// Returns the number of queued commands.
    public int size() {
        return size.get();
    }

    /// Returns whether a command was refused since the last call.
    public boolean takeOverflow() {
        return hasOverflowed.getAndSet(false);
    }
}
