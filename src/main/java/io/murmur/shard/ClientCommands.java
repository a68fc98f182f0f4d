package io.murmur.shard;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.ReadMode;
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

    /// Receives the outcome of one command. Exactly one of [#onReply], [#onNoReply] and [#onOverloaded] is called. The
    /// methods must neither block nor throw.
    public interface Receiver {

        void onReply(Reply reply, Served served);

        /// Reports that the command has ended without a reply, for example after a timeout.
        ///
        /// @param mayHaveRun whether the command may have taken effect or may still take effect
        void onNoReply(boolean mayHaveRun);

        /// Reports that the command was rejected because too many commands are in flight. It was not executed and
        /// never will be.
        void onOverloaded();

        /// Returns whether the client of a blocking command is still waiting. It is first called when the command has
        /// found nothing and starts to block, and then repeatedly until the command has its reply.
        default boolean isAwaited() {
            return true;
        }
    }

    /// Sends a command to the leader or proposer of its group. In a node, this is [Shard#call].
    @FunctionalInterface
    public interface Sender {
        void call(GroupId group, GroupRequest call, ReadMode mode, int timeoutMillis);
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

    private record QueuedCommand(
            GroupId group,
            GroupRequest call,
            ReadMode mode,
            long weight,
            int timeoutMillis,
            long deadlineNanos,
            Receiver receiver) {}

    private record StartedCommand(Receiver receiver, long weight) {}

    private final Executor loop;
    private final Limits limits;
    private final ConcurrentLinkedQueue<QueuedCommand> incoming = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWakePending = new AtomicBoolean();
    private final AtomicInteger inFlight = new AtomicInteger();

    // The following fields are used only on the shard's thread.
    private final ArrayDeque<QueuedCommand> queue = new ArrayDeque<>();
    private final LookupTable<Long, Integer> queuedByConnection = new LookupTable<>();
    private final LookupTable<Long, StartedCommand> startedById = new LookupTable<>();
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
    public void open(Sender activeSender) {
        sender = activeSender;
    }

    /// Queues a request for the leader or proposer of a group. May be called from any thread.
    ///
    /// @param call the request. Its id is ignored, because this class assigns a new one
    /// @param timeoutMillis the longest time that the request may wait in the queue, and then again for its reply
    public void submit(GroupId group, GroupRequest call, int timeoutMillis, Receiver receiver) {
        submit(group, call, ReadMode.LINEARIZABLE, timeoutMillis, receiver);
    }

    /// Queues a request that belongs to a local session, or that the local replica may answer.
    public void submit(GroupId group, GroupRequest call, ReadMode mode, int timeoutMillis, Receiver receiver) {
        if (inFlight.incrementAndGet() > limits.commands()) {
            inFlight.decrementAndGet();
            receiver.onOverloaded();
            return;
        }
        long weight = 0;
        for (Request command : call.commands()) {
            // Blocking commands do not count against the byte limit. Otherwise they could starve the writes that
            // would wake them.
            weight += call.mayBlock() ? 0 : command.weight();
        }
        long deadlineNanos = System.nanoTime() + timeoutMillis * NANOS_PER_MILLI;
        incoming.add(new QueuedCommand(group, call, mode, weight, timeoutMillis, deadlineNanos, receiver));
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
        long nowNanos = System.nanoTime();
        for (QueuedCommand head = queue.peek(); head != null && fitsByteLimit(head); head = queue.peek()) {
            queue.remove();
            adjustQueuedCount(head, -1);
            start(head, nowNanos);
        }
        for (QueuedCommand command = incoming.poll(); command != null; command = incoming.poll()) {
            // A command must not overtake a queued command of the same connection.
            if (queuedByConnection.contains(command.call().connection()) || !fitsByteLimit(command)) {
                queue.add(command);
                adjustQueuedCount(command, 1);
            } else {
                start(command, nowNanos);
            }
        }
    }

    private void adjustQueuedCount(QueuedCommand command, int delta) {
        long connection = command.call().connection();
        Integer previousCount = queuedByConnection.remove(connection);
        int count = (previousCount == null ? 0 : previousCount) + delta;
        if (count > 0) {
            queuedByConnection.put(connection, count);
        }
    }

    private boolean fitsByteLimit(QueuedCommand command) {
        boolean isSmall = command.weight() < limits.bytes() / SMALL_DIVISOR;
        return bytes == 0 || bytes + command.weight() <= (isSmall ? 2 * limits.bytes() : limits.bytes());
    }

    private void start(QueuedCommand command, long nowNanos) {
        Sender activeSender = sender;
        if (activeSender == null) {
            inFlight.decrementAndGet();
            // The shard has not opened yet. The command has certainly not run.
            command.receiver().onNoReply(false);
        } else if (nowNanos - command.deadlineNanos() >= 0) {
            inFlight.decrementAndGet();
            // The command has waited in the queue for its whole timeout.
            command.receiver().onOverloaded();
        } else {
            bytes += command.weight();
            startedById.put(++lastId, new StartedCommand(command.receiver(), command.weight()));
            activeSender.call(command.group(), command.call().withId(lastId), command.mode(), command.timeoutMillis());
        }
    }

    @Override
    public void onReply(long id, Reply reply, Served served) {
        Receiver receiver = complete(id);
        if (receiver != null) {
            receiver.onReply(reply, served);
        }
    }

    @Override
    public void onNoReply(long id, boolean mayHaveRun) {
        Receiver receiver = complete(id);
        if (receiver != null) {
            receiver.onNoReply(mayHaveRun);
        }
    }

    @Override
    public boolean isAwaited(long id) {
        StartedCommand command = startedById.get(id);
        return command != null && command.receiver().isAwaited();
    }

    private @Nullable Receiver complete(long id) {
        StartedCommand started = startedById.remove(id);
        if (started == null) {
            return null;
        }
        inFlight.decrementAndGet();
        bytes -= started.weight();
        if (!queue.isEmpty()) {
            wake();
        }
        return started.receiver();
    }
}
