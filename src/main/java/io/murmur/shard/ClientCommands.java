package io.murmur.shard;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Served;
import io.murmur.machine.LookupTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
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
    private static final int SMALL_PART = 64;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Arrived(
            GroupId group, GroupRequest call, long weight, int timeoutMillis, long untilNanos, Receiver receiver) {}

    private record Waiting(Receiver receiver, long weight) {}

    private final Executor loop;
    private final Limits limits;
    private final ConcurrentLinkedQueue<Arrived> arrived = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean wakes = new AtomicBoolean();
    private final AtomicInteger inFlight = new AtomicInteger();

    // The following fields are used only on the shard's thread.
    private final ArrayDeque<Arrived> line = new ArrayDeque<>();
    private final LookupTable<Long, Integer> inLine = new LookupTable<>();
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
        if (wakes.compareAndSet(false, true)) {
            loop.execute(this::take);
        }
    }

    /// Returns the number of commands that are waiting for a reply.
    public int inFlight() {
        return inFlight.get();
    }

    /// Starts the queued and the newly arrived commands, as far as the byte limit allows. Runs on the shard's thread.
    private void take() {
        wakes.set(false);
        long nanos = System.nanoTime();
        for (Arrived first = line.peek(); first != null && hasRoomFor(first); first = line.peek()) {
            line.remove();
            countInLine(first, -1);
            start(first, nanos);
        }
        for (Arrived one = arrived.poll(); one != null; one = arrived.poll()) {
            // A command must not overtake a queued command of the same connection.
            if (inLine.contains(one.call().connection()) || !hasRoomFor(one)) {
                line.add(one);
                countInLine(one, 1);
            } else {
                start(one, nanos);
            }
        }
    }

    private void countInLine(Arrived one, int more) {
        long connection = one.call().connection();
        Integer before = inLine.remove(connection);
        int count = (before == null ? 0 : before) + more;
        if (count > 0) {
            inLine.put(connection, count);
        }
    }

    private boolean hasRoomFor(Arrived one) {
        boolean isSmall = one.weight() < limits.bytes() / SMALL_PART;
        return bytes == 0 || bytes + one.weight() <= (isSmall ? 2 * limits.bytes() : limits.bytes());
    }

    private void start(Arrived one, long nanos) {
        Sender opened = sender;
        if (opened == null) {
            inFlight.decrementAndGet();
            one.receiver().gaveUp(false);
        } else if (nanos - one.untilNanos() >= 0) {
            inFlight.decrementAndGet();
            one.receiver().overloaded();
        } else {
            bytes += one.weight();
            waiting.put(++lastId, new Waiting(one.receiver(), one.weight()));
            opened.call(one.group(), one.call().numbered(lastId), one.timeoutMillis());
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
        Waiting one = waiting.get(id);
        return one != null && one.receiver().isAwaited();
    }

    private @Nullable Receiver end(long id) {
        Waiting ended = waiting.remove(id);
        if (ended == null) {
            return null;
        }
        inFlight.decrementAndGet();
        bytes -= ended.weight();
        if (!line.isEmpty()) {
            wake();
        }
        return ended.receiver();
    }
}
