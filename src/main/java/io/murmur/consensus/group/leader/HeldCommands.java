package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.Invariant;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Holds the commands that a leader cannot execute yet, because they wait for rows from disk, a lock, a commit or a
/// snapshot transfer. The later commands of the same connection queue behind a waiting command, so that they stay in
/// order. Other connections do not wait. Each [LeaderTerm] has one instance. Not thread-safe.
final class HeldCommands {

    /// A command that has arrived at the leader.
    ///
    /// @param arrivedNanos the time of its arrival at this node
    /// @param sequence the value of `LockTable.sequence` at its arrival. It tells which transactions were prepared
    ///     before the command arrived
    /// @param earlyIndex the highest index for which the leader had sent an early reply when the command arrived
    record ArrivedCommand(Submit submit, long arrivedNanos, long sequence, long earlyIndex) {}

    /// The reason why a command has to wait.
    sealed interface Obstacle {}

    /// The command needs rows that are being read from disk.
    record OnDisk(WantedRows rows) implements Obstacle {}

    /// The command needs a key that a transaction has locked.
    ///
    /// @param holder the transaction that holds the lock
    /// @param caller the caller that sent the command
    /// @param deadlineNanos the time at which the command stops waiting and fails
    record Locked(TransactionId holder, Caller caller, long deadlineNanos) implements Obstacle {}

    /// The command reads only committed rows, and those must first include the entry at `index`.
    record Uncommitted(long index) implements Obstacle {}

    /// The command writes, and a snapshot transfer must first catch up with earlier writes.
    record Transfer(long arrivedNanos) implements Obstacle {}

    /// Executes held commands.
    @FunctionalInterface
    interface Runner {
        /// Tries to execute a command. Returns null if the command has been handled, and otherwise the reason why it
        /// has to wait.
        ///
        /// @param waitCount the number of different obstacles, usually rows on disk, for which the command has
        ///     already waited
        @Nullable
        Obstacle run(ArrivedCommand command, int waitCount);
    }

    /// The held commands of one connection, in order. Only the first command has an obstacle.
    private static final class ConnectionQueue {
        private final ArrayDeque<ArrivedCommand> commands = new ArrayDeque<>();
        /// The obstacle of the first command, or null if that command has not been tried yet.
        private @Nullable Obstacle obstacle;

        private int waitCount;
    }

    /// Identifies a command across its attempts.
    private record CommandId(Caller caller, long number) {}

    /// The queues, in the order in which they get their next turn.
    private final ArrayDeque<ConnectionQueue> queues = new ArrayDeque<>();
    private final LookupTable<CommandId, ConnectionQueue> queueByCommand = new LookupTable<>();

    boolean isEmpty() {
        return queues.isEmpty();
    }

    boolean waitsForPage() {
        return queues.stream().anyMatch(queue -> queue.obstacle instanceof OnDisk(var rows) && rows.isPage());
    }

    /// Holds a command that has to wait, as the first of a new queue.
    void add(ArrivedCommand command, Obstacle obstacle) {
        ConnectionQueue queue = new ConnectionQueue();
        queue.obstacle = obstacle;
        queue.waitCount = 1;
        queues.add(queue);
        enqueue(queue, command);
    }

    /// Holds a command if the previous command of its connection is held, and returns whether it did so.
    boolean addIfPredecessorHeld(ArrivedCommand command) {
        Submit submit = command.submit();
        ConnectionQueue queue = queues.isEmpty()
                ? null
                : queueByCommand.get(new CommandId(submit.attemptId().caller(), submit.after()));
        if (queue != null) {
            enqueue(queue, command);
        }
        return queue != null;
    }

    private void enqueue(ConnectionQueue queue, ArrivedCommand command) {
        queue.commands.add(command);
        queueByCommand.put(idOf(command), queue);
    }

    private static CommandId idOf(ArrivedCommand command) {
        AttemptId attemptId = command.submit().attemptId();
        return new CommandId(attemptId.caller(), attemptId.number());
    }

    /// Executes the commands whose obstacles are gone, as long as the shard's batch has capacity. The next call
    /// starts with the connections that did not get a turn.
    ///
    /// @param stillExists tests whether an obstacle still exists
    void resume(GroupStep step, Predicate<Obstacle> stillExists, Runner runner) {
        // Visit each queue at most once, although unfinished queues are added again at the end.
        for (int remaining = queues.size(); remaining > 0 && step.hasBatchCapacity(); remaining--) {
            ConnectionQueue queue = queues.remove();
            Invariant.check(!queue.commands.isEmpty(), "an empty queue must have been dropped");
            if (queue.obstacle == null || !stillExists.test(queue.obstacle)) {
                resume(queue, step, runner);
            }
            if (!queue.commands.isEmpty()) {
                queues.add(queue);
            }
        }
    }

    private void resume(ConnectionQueue queue, GroupStep step, Runner runner) {
        long startNanos = step.runningNanos();
        while (!queue.commands.isEmpty() && step.hasBatchCapacity()) {
            Obstacle nextObstacle = runner.run(queue.commands.getFirst(), queue.waitCount);
            step.recordHeldTurn(step.runningNanos() - startNanos);
            if (nextObstacle != null) {
                queue.waitCount += nextObstacle.equals(queue.obstacle) ? 0 : 1;
                queue.obstacle = nextObstacle;
                return;
            }
            queueByCommand.remove(idOf(queue.commands.remove()));
            queue.obstacle = null;
            queue.waitCount = 0;
        }
    }

    /// Removes all commands and returns their ids.
    List<AttemptId> clear() {
        List<AttemptId> attemptIds = queues.stream()
                .flatMap(queue -> queue.commands.stream())
                .map(command -> command.submit().attemptId())
                .toList();
        queues.clear();
        queueByCommand.clear();
        return attemptIds;
    }
}
