package io.murmur.shard;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.LookupTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.context.ShardClients;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Passes the commands of clients from their connections to the shard's thread, and passes the replies back.
/// Thread-safe.
///
/// The shard's thread is woken only once for all commands that arrive before it runs. It gets consecutive commands for
/// one group as a *run*, so that it reads the clock and checks the group's replicas only once for all of them.
///
/// This class also limits the commands in flight. Until a command has its reply, each replica holds several copies of
/// the command's values in memory. A large command therefore waits in a queue while too many bytes are in flight.
public final class ClientCommands implements ShardClients {

    /// Receives the outcome of one command. Exactly one of [#onReply], [#onNoReply] and [#onOverloaded] is called. The
    /// methods must neither block nor throw.
    public interface Receiver {

        void onReply(Reply reply, Served served);

        /// Like [#onReply], for a read of a run.
        ///
        /// @param nowNanos the current value of [System#nanoTime]
        /// @param count how many reads with the same times this one stands for in the metrics. It may be 0
        default void onRunReply(Reply reply, Served served, long nowNanos, int count) {
            onReply(reply, served);
        }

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

    /// Sends a run of commands to the leader or proposer of their group. In a node, this is [Shard#call].
    @FunctionalInterface
    public interface Sender {
        void call(GroupId group, List<GroupRequest> run, ReadMode mode, int timeoutMillis);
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

    /// The length of `started`, a power of two.
    private static final int RECENT_COMMANDS = 4_096;

    private final Executor loop;
    private final Limits limits;

    /// The number of accepted commands that have ended. Only the shard's thread writes it, so it needs no atomic
    /// increment, which would wait for all earlier writes of that thread to reach the memory.
    private final AtomicLong endedCount = new AtomicLong();

    // The following three fields are guarded by `this`.
    private long acceptedCount;
    private List<QueuedCommand> incoming = new ArrayList<>();
    private boolean isWakePending;

    // The following fields are used only on the shard's thread.
    private final ArrayDeque<QueuedCommand> queue = new ArrayDeque<>();
    private final LookupTable<Long, Integer> queuedByConnection = new LookupTable<>();

    /// The commands without a reply among those with the most recent ids, at the index that the id's low bits give.
    private final @Nullable QueuedCommand[] started = new QueuedCommand[RECENT_COMMANDS];

    /// The older commands without a reply, such as blocked ones.
    private final LookupTable<Long, QueuedCommand> startedEarlier = new LookupTable<>();

    /// The commands that have their ids, but have not been passed to the sender yet.
    private List<GroupRequest> run = new ArrayList<>();

    private @Nullable QueuedCommand firstOfRun;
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
        submit(group, call, ReadMode.LINEARIZABLE, timeoutMillis, System.nanoTime(), receiver);
    }

    /// Queues a request that belongs to a local session, or that the local replica may answer.
    ///
    /// @param nowNanos the current value of [System#nanoTime]
    public void submit(
            GroupId group, GroupRequest call, ReadMode mode, int timeoutMillis, long nowNanos, Receiver receiver) {
        long deadlineNanos = nowNanos + timeoutMillis * NANOS_PER_MILLI;
        if (!wake(new QueuedCommand(group, call, mode, weightOf(call), timeoutMillis, deadlineNanos, receiver))) {
            receiver.onOverloaded();
        }
    }

    private static long weightOf(GroupRequest call) {
        if (call.mayBlock()) {
            // Blocking commands do not count against the byte limit. Otherwise they could starve the writes that
            // would wake them.
            return 0;
        }
        return call.operation() instanceof GroupOperation.Command(var command)
                ? command.weight()
                : call.commands().stream().mapToLong(Request::weight).sum();
    }

    /// Makes sure that [#drain] runs, and passes it a new command if there is one.
    ///
    /// @return false if the command is refused, because too many are in flight
    private boolean wake(@Nullable QueuedCommand command) {
        synchronized (this) {
            if (command != null) {
                if (acceptedCount - endedCount.getAcquire() >= limits.commands()) {
                    return false;
                }
                acceptedCount++;
                incoming.add(command);
            }
            if (isWakePending) {
                return true;
            }
            isWakePending = true;
        }
        loop.execute(this::drain);
        return true;
    }

    /// Returns the commands that have arrived. A command that arrives later wakes the thread again.
    private synchronized List<QueuedCommand> takeIncoming() {
        List<QueuedCommand> commands = incoming;
        incoming = new ArrayList<>(commands.size());
        isWakePending = false;
        return commands;
    }

    /// Returns the number of commands that are waiting for a reply.
    public synchronized int inFlight() {
        return (int) (acceptedCount - endedCount.getAcquire());
    }

    private void countEnded() {
        endedCount.setRelease(endedCount.getPlain() + 1);
    }

    /// Starts the queued and the newly arrived commands, as far as the byte limit allows. Runs on the shard's thread.
    private void drain() {
        List<QueuedCommand> arrived = takeIncoming();
        long nowNanos = System.nanoTime();
        for (QueuedCommand head = queue.peek(); head != null && fitsByteLimit(head); head = queue.peek()) {
            queue.remove();
            adjustQueuedCount(head, -1);
            start(head, nowNanos);
        }
        for (QueuedCommand command : arrived) {
            // A command must not overtake a queued command of the same connection.
            if ((!queue.isEmpty() && queuedByConnection.contains(command.call().connection()))
                    || !fitsByteLimit(command)) {
                queue.add(command);
                adjustQueuedCount(command, 1);
            } else {
                start(command, nowNanos);
            }
        }
        sendRun();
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
        if (sender == null) {
            countEnded();
            // The shard has not opened yet. The command has certainly not run.
            command.receiver().onNoReply(false);
        } else if (nowNanos - command.deadlineNanos() >= 0) {
            countEnded();
            // The command has waited in the queue for its whole timeout.
            command.receiver().onOverloaded();
        } else {
            bytes += command.weight();
            addToRun(command);
        }
    }

    private void addToRun(QueuedCommand command) {
        if (firstOfRun != null
                && (firstOfRun.group().number() != command.group().number()
                        || firstOfRun.timeoutMillis() != command.timeoutMillis()
                        || !firstOfRun.mode().equals(command.mode()))) {
            sendRun();
        }
        firstOfRun = firstOfRun == null ? command : firstOfRun;
        lastId++;
        QueuedCommand displaced = started[indexOf(lastId)];
        if (displaced != null) {
            startedEarlier.put(lastId - RECENT_COMMANDS, displaced);
        }
        started[indexOf(lastId)] = command;
        run.add(command.call().withId(lastId));
    }

    private void sendRun() {
        QueuedCommand first = firstOfRun;
        if (first != null) {
            List<GroupRequest> requests = run;
            run = new ArrayList<>(requests.size());
            firstOfRun = null;
            Objects.requireNonNull(sender).call(first.group(), requests, first.mode(), first.timeoutMillis());
        }
    }

    private static int indexOf(long id) {
        return (int) id & (RECENT_COMMANDS - 1);
    }

    private boolean isRecent(long id) {
        return id <= lastId && id > lastId - RECENT_COMMANDS;
    }

    @Override
    public void onReply(long id, Reply reply, Served served) {
        Receiver receiver = complete(id);
        if (receiver != null) {
            receiver.onReply(reply, served);
        }
    }

    @Override
    public void onReplies(List<GroupRequest> reads, List<Reply> replies, Served served) {
        long nowNanos = System.nanoTime();
        int count = 0;
        QueuedCommand next = find(reads.getFirst().id());
        for (int i = 0; i < reads.size(); i++) {
            QueuedCommand command = next;
            next = i + 1 < reads.size() ? find(reads.get(i + 1).id()) : null;
            if (command != null) {
                count++;
                // The reads of a pipeline share a reading of the clock, and so their deadline. The last one counts for
                // all.
                int counted = next != null && next.deadlineNanos() == command.deadlineNanos() ? 0 : count;
                count -= counted;
                complete(reads.get(i).id());
                command.receiver().onRunReply(replies.get(i), served, nowNanos, counted);
            }
        }
    }

    private @Nullable QueuedCommand find(long id) {
        return isRecent(id) ? started[indexOf(id)] : startedEarlier.get(id);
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
        QueuedCommand command = find(id);
        return command != null && command.receiver().isAwaited();
    }

    private @Nullable Receiver complete(long id) {
        QueuedCommand command = isRecent(id) ? started[indexOf(id)] : startedEarlier.remove(id);
        if (command == null) {
            return null;
        } else if (isRecent(id)) {
            started[indexOf(id)] = null;
        }
        countEnded();
        bytes -= command.weight();
        if (!queue.isEmpty()) {
            wake(null);
        }
        return command.receiver();
    }
}
