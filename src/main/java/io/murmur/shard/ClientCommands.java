package io.murmur.shard;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.LookupTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.context.ShardClients;
import java.util.ArrayDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Passes the commands of clients from their connections to the shard's thread, and passes the replies back.
/// Thread-safe.
///
/// The shard's thread is woken only once for all commands that arrive before it runs.
///
/// This class also limits the commands in flight. Until a command has its reply, each replica holds several copies of
/// the command's values in memory. A large command therefore waits in a queue while too many bytes are in flight.
public final class ClientCommands implements ShardClients {

    /// Receives the outcome of one command. Exactly one of [#answered], [#gaveUp] and [#overloaded] is called. The
    /// methods must neither block nor throw.
    public interface Receiver {

        void answered(Reply reply, Served served);

        /// Reports that the command has ended without a reply, for example after a timeout.
        ///
        /// @param mayHaveRun whether the command may have taken effect or may still take effect
        void gaveUp(boolean mayHaveRun);

        /// Reports that the command was rejected because too many commands are in flight. It was not executed and
        /// never will be.
        void overloaded();

        /// Returns whether the client of a blocking command is still waiting. It is first called when the command has
        /// found nothing and starts to block, and then repeatedly until the command has its reply.
        default boolean isAwaited() {
            return true;
        }
    }

    /// Sends a command to the leader or proposer of its group. In a node, this is [Shard#call].
    @FunctionalInterface
    public interface Sender {
        void call(GroupId group, GroupRequest call, int timeoutMillis);
    }

    /// The limits for commands in flight.
    ///
    /// @param commands the maximum number of commands that wait for a reply
    /// @param bytes the maximum total size of those commands. A single command may be larger
    public record Limits(int commands, long bytes) {}

    /// A command is small if its size is less than [Limits#bytes] divided by this number. Small commands may use
    /// twice the byte limit, so that they do not wait behind clients that write large values.
    private static final int SMALL_DIVISOR = 64;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Arrived(
            GroupId group, GroupRequest call, long weight, int timeoutMillis, long deadlineNanos, Receiver receiver) {}

    private record Waiting(Receiver receiver, long weight) {}

    private final Executor loop;
    private final Limits limits;
    private final ConcurrentLinkedQueue<Arrived> arrived = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWakePending = new AtomicBoolean();
    private final AtomicInteger inFlight = new AtomicInteger();

    // The following fields are used only on the shard's thread.
    private final ArrayDeque<Arrived> queue = new ArrayDeque<>();
    private final LookupTable<Long, Integer> queuedByConnection = new LookupTable<>();
    private final LookupTable<Long, Waiting> waiting = new LookupTable<>();
    private long bytes;
    private long lastId;
    private @Nullable Sender sender;

    /// Creates the queue. It rejects commands until [#open] is called.
    ///
    /// @param loop runs tasks on the shard's thread
    public ClientCommands(Executor loop, Limits limits) {
        this.loop = loop;
        this.limits = limits;
    }

    /// Starts accepting commands. Must be called on the shard's thread.
    public void open(Sender opened) {
        sender = opened;
    }

    /// Queues a request for the leader or proposer of a group. May be called from any thread.
    ///
    /// @param call the request. Its id is ignored, because this class assigns a new one
    /// @param timeoutMillis the longest time that the request may wait in the queue, and then again for its reply
    public void submit(GroupId group, GroupRequest call, int timeoutMillis, Receiver receiver) {
        if (inFlight.incrementAndGet() > limits.commands()) {
            inFlight.decrementAndGet();
            receiver.overloaded();
            return;
        }
        long weight = 0;
        for (Request command : call.commands()) {
            // Blocking commands do not count against the byte limit. Otherwise they could starve the writes that
            // would wake them.
            weight += call.mayBlock() ? 0 : command.weight();
        }
        arrived.add(new Arrived(
                group, call, weight, timeoutMillis, System.nanoTime() + timeoutMillis * NANOS_PER_MILLI, receiver));
        wake();
    }

    private void wake() {
        if (isWakePending.compareAndSet(false, true)) {
            loop.execute(this::drain);
        }
    }

    /// Returns the number of commands that are waiting for a reply.
    public int inFlight() {
        return inFlight.get();
    }

    /// Starts the queued and the newly arrived commands, as far as the byte limit allows. Runs on the shard's thread.
    private void drain() {
        // Clear the flag first, so that a command that arrives during this call wakes the thread again.
        isWakePending.set(false);
        long nanos = System.nanoTime();
        for (Arrived first = queue.peek(); first != null && fitsByteLimit(first); first = queue.peek()) {
            queue.remove();
            countQueued(first, -1);
            start(first, nanos);
        }
        for (Arrived pending = arrived.poll(); pending != null; pending = arrived.poll()) {
            // A command must not overtake a queued command of the same connection.
            if (queuedByConnection.contains(pending.call().connection()) || !fitsByteLimit(pending)) {
                queue.add(pending);
                countQueued(pending, 1);
            } else {
                start(pending, nanos);
            }
        }
    }

    private void countQueued(Arrived pending, int delta) {
        long connection = pending.call().connection();
        Integer before = queuedByConnection.remove(connection);
        int count = (before == null ? 0 : before) + delta;
        if (count > 0) {
            queuedByConnection.put(connection, count);
        }
    }

    private boolean fitsByteLimit(Arrived pending) {
        boolean isSmall = pending.weight() < limits.bytes() / SMALL_DIVISOR;
        return bytes == 0 || bytes + pending.weight() <= (isSmall ? 2 * limits.bytes() : limits.bytes());
    }

    private void start(Arrived pending, long nanos) {
        Sender opened = sender;
        if (opened == null) {
            inFlight.decrementAndGet();
            // The shard has not opened yet. The command has certainly not run.
            pending.receiver().gaveUp(false);
        } else if (nanos - pending.deadlineNanos() >= 0) {
            inFlight.decrementAndGet();
            // The command has waited in the queue for its whole timeout.
            pending.receiver().overloaded();
        } else {
            bytes += pending.weight();
            waiting.put(++lastId, new Waiting(pending.receiver(), pending.weight()));
            opened.call(pending.group(), pending.call().numbered(lastId), pending.timeoutMillis());
        }
    }

    @Override
    public void answered(long id, Reply reply, Served served) {
        Receiver receiver = end(id);
        if (receiver != null) {
            receiver.answered(reply, served);
        }
    }

    @Override
    public void gaveUp(long id, boolean mayHaveRun) {
        Receiver receiver = end(id);
        if (receiver != null) {
            receiver.gaveUp(mayHaveRun);
        }
    }

    @Override
    public boolean isAwaited(long id) {
        Waiting pending = waiting.get(id);
        return pending != null && pending.receiver().isAwaited();
    }

    private @Nullable Receiver end(long id) {
        Waiting ended = waiting.remove(id);
        if (ended == null) {
            return null;
        }
        inFlight.decrementAndGet();
        bytes -= ended.weight();
        if (!queue.isEmpty()) {
            wake();
        }
        return ended.receiver();
    }
}
