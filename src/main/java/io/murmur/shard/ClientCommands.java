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

    /// Receives the outcome of a submission. Each of its commands gets either a reply or [#onNoReply], unless
    /// [#onOverloaded] is called once for all. The methods must neither block nor throw. Only the receiver of a
    /// burst needs those with a position.
    public interface Receiver {

        void onReply(Reply reply, Served served);

        /// Receives the replies to consecutive commands, which share their times.
        ///
        /// @param nowNanos the current value of [System#nanoTime]
        default void onReplies(int position, List<Reply> replies, Served served, long nowNanos) {
            onReply(replies.getFirst(), served);
        }

        default void onNoReply(int position, boolean mayHaveRun) {
            onNoReply(mayHaveRun);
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

    /// A request, or a *burst* of requests that differ only in their commands.
    ///
    /// @param first the first request. Its id is ignored, because this class assigns new ones
    /// @param commands the commands of a burst. A list of less than two is ignored
    public record Submission(GroupRequest first, List<Request> commands, ReadMode mode) {

        int size() {
            return Math.max(1, commands.size());
        }

        GroupRequest requestAt(int position, long id) {
            return position == 0
                    ? first.withId(id)
                    : new GroupRequest(
                            id,
                            first.connection(),
                            first.client(),
                            false,
                            new GroupOperation.Command(commands.get(position)));
        }

        long weight() {
            // Blocking commands do not count against the byte limit. Otherwise they could starve the writes that
            // would wake them.
            if (first.mayBlock()) {
                return 0;
            }
            long weight = 0;
            for (Request command : size() > 1 ? commands : first.commands()) {
                weight += command.weight();
            }
            return weight;
        }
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

    private static final class QueuedCommand {

        private final GroupId group;
        private final Submission submission;
        private final long weight;
        private final int timeoutMillis;
        private final long deadlineNanos;
        private final Receiver receiver;

        /// The id of the first request. Those of a burst are consecutive.
        private long firstId;

        private int openCount;

        QueuedCommand(GroupId group, Submission submission, int timeoutMillis, long nowNanos, Receiver receiver) {
            this.group = group;
            this.submission = submission;
            this.weight = submission.weight();
            this.timeoutMillis = timeoutMillis;
            this.deadlineNanos = nowNanos + timeoutMillis * NANOS_PER_MILLI;
            this.receiver = receiver;
            this.openCount = submission.size();
        }

        long connection() {
            return submission.first().connection();
        }

        int positionOf(long id) {
            return (int) (id - firstId);
        }
    }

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
        submit(
                group,
                new Submission(call, List.of(), ReadMode.LINEARIZABLE),
                timeoutMillis,
                System.nanoTime(),
                receiver);
    }

    /// Queues a burst, or a request that belongs to a local session or that the local replica may answer.
    ///
    /// @param nowNanos the current value of [System#nanoTime]
    public void submit(GroupId group, Submission submission, int timeoutMillis, long nowNanos, Receiver receiver) {
        if (!wake(new QueuedCommand(group, submission, timeoutMillis, nowNanos, receiver))) {
            receiver.onOverloaded();
        }
    }

    /// Makes sure that [#drain] runs, and passes it a new command if there is one.
    ///
    /// @return false if the command is refused, because too many are in flight
    private boolean wake(@Nullable QueuedCommand command) {
        synchronized (this) {
            if (command != null) {
                if (acceptedCount - endedCount.getAcquire() + command.openCount > limits.commands()) {
                    return false;
                }
                acceptedCount += command.openCount;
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

    private void countEnded(int count) {
        endedCount.setRelease(endedCount.getPlain() + count);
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
            if ((!queue.isEmpty() && queuedByConnection.contains(command.connection())) || !fitsByteLimit(command)) {
                queue.add(command);
                adjustQueuedCount(command, 1);
            } else {
                start(command, nowNanos);
            }
        }
        sendRun();
    }

    private void adjustQueuedCount(QueuedCommand command, int delta) {
        long connection = command.connection();
        Integer previousCount = queuedByConnection.remove(connection);
        int count = (previousCount == null ? 0 : previousCount) + delta;
        if (count > 0) {
            queuedByConnection.put(connection, count);
        }
    }

    private boolean fitsByteLimit(QueuedCommand command) {
        boolean isSmall = command.weight < limits.bytes() / SMALL_DIVISOR;
        return bytes == 0 || bytes + command.weight <= (isSmall ? 2 * limits.bytes() : limits.bytes());
    }

    private void start(QueuedCommand command, long nowNanos) {
        if (sender == null) {
            countEnded(command.openCount);
            // The shard has not opened yet. The command has certainly not run.
            for (int position = 0; position < command.openCount; position++) {
                command.receiver.onNoReply(position, false);
            }
        } else if (nowNanos - command.deadlineNanos >= 0) {
            countEnded(command.openCount);
            // The command has waited in the queue for its whole timeout.
            command.receiver.onOverloaded();
        } else {
            bytes += command.weight;
            addToRun(command);
        }
    }

    private void addToRun(QueuedCommand command) {
        if (firstOfRun != null
                && (firstOfRun.group.number() != command.group.number()
                        || firstOfRun.timeoutMillis != command.timeoutMillis
                        || !firstOfRun.submission.mode().equals(command.submission.mode()))) {
            sendRun();
        }
        firstOfRun = firstOfRun == null ? command : firstOfRun;
        command.firstId = lastId + 1;
        for (int position = 0; position < command.openCount; position++) {
            lastId++;
            QueuedCommand displaced = started[indexOf(lastId)];
            if (displaced != null) {
                startedEarlier.put(lastId - RECENT_COMMANDS, displaced);
            }
            started[indexOf(lastId)] = command;
            run.add(command.submission.requestAt(position, lastId));
        }
    }

    private void sendRun() {
        QueuedCommand first = firstOfRun;
        if (first != null) {
            List<GroupRequest> requests = run;
            run = new ArrayList<>(requests.size());
            firstOfRun = null;
            Objects.requireNonNull(sender).call(first.group, requests, first.submission.mode(), first.timeoutMillis);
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
        QueuedCommand command = remove(id);
        if (command != null) {
            complete(command, 1);
            command.receiver.onReplies(command.positionOf(id), List.of(reply), served, System.nanoTime());
        }
    }

    @Override
    public void onReplies(List<GroupRequest> requests, List<Reply> replies, Served served) {
        long nowNanos = System.nanoTime();
        for (int start = 0, end; start < requests.size(); start = end) {
            long id = requests.get(start).id();
            QueuedCommand command = remove(id);
            end = start + 1;
            if (command != null) {
                while (end < requests.size()
                        && continuesBurst(command, requests.get(end).id(), id + end - start)) {
                    remove(requests.get(end++).id());
                }
                complete(command, end - start);
                command.receiver.onReplies(command.positionOf(id), replies.subList(start, end), served, nowNanos);
            }
        }
    }

    private boolean continuesBurst(QueuedCommand burst, long id, long expectedId) {
        return id == expectedId && burst.equals(find(id));
    }

    private @Nullable QueuedCommand find(long id) {
        return isRecent(id) ? started[indexOf(id)] : startedEarlier.get(id);
    }

    @Override
    public void onNoReply(long id, boolean mayHaveRun) {
        QueuedCommand command = remove(id);
        if (command != null) {
            complete(command, 1);
            command.receiver.onNoReply(command.positionOf(id), mayHaveRun);
        }
    }

    @Override
    public boolean isAwaited(long id) {
        QueuedCommand command = find(id);
        return command != null && command.receiver.isAwaited();
    }

    private @Nullable QueuedCommand remove(long id) {
        if (!isRecent(id)) {
            return startedEarlier.remove(id);
        }
        QueuedCommand command = started[indexOf(id)];
        started[indexOf(id)] = null;
        return command;
    }

    /// Counts requests as ended. A burst keeps its bytes until the last one.
    private void complete(QueuedCommand command, int count) {
        countEnded(count);
        command.openCount -= count;
        if (command.openCount == 0) {
            bytes -= command.weight;
            if (!queue.isEmpty()) {
                wake(null);
            }
        }
    }
}
