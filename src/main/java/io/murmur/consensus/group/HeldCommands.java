package io.murmur.consensus.group;

import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.group.GroupMessage.Submit;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Holds the commands that a leader cannot execute yet, because they wait for rows from disk or for a lock. The later
/// commands of the same connection queue behind a waiting command, so that they stay in order. Other connections do
/// not wait. Each [LeaderTerm] has one instance. Not thread-safe.
final class HeldCommands {

    /// A command that has arrived at the leader.
    ///
    /// @param nanos the time of its arrival at this node
    /// @param sequence the value of [LockTable#sequence] at its arrival
    record Arrived(Submit submit, long nanos, long sequence) {}

    /// The reason why a command has to wait.
    sealed interface Obstacle {}

    /// The command needs rows that are being read from disk.
    record OnDisk(WantedRows rows) implements Obstacle {}

    /// The command needs a key that a transaction has locked.
    ///
    /// @param holder the transaction that holds the lock
    /// @param caller the caller that sent the command
    /// @param untilNanos the time at which the command stops waiting and fails
    record Locked(TransactionId holder, Caller caller, long untilNanos) implements Obstacle {}

    /// Executes held commands.
    @FunctionalInterface
    interface Runner {
        /// Tries to execute a command. Returns null if the command has been handled, and otherwise the reason why it
        /// has to wait.
        ///
        /// @param loads the number of different obstacles, usually rows on disk, for which the command has already
        ///     waited
        @Nullable
        Obstacle run(Arrived command, int loads);
    }

    /// The held commands of one connection, in order. Only the first command has an obstacle.
    private static final class Line {
        private final ArrayDeque<Arrived> commands = new ArrayDeque<>();
        /// The obstacle of the first command, or null if that command has not been tried yet.
        private @Nullable Obstacle obstacle;

        private int loads;
    }

    /// Identifies a command across its attempts.
    private record Place(Caller caller, long number) {}

    /// The queues, in the order in which they get their next turn.
    private final ArrayDeque<Line> lines = new ArrayDeque<>();
    private final LookupTable<Place, Line> lineOf = new LookupTable<>();

    boolean isEmpty() {
        return lines.isEmpty();
    }

    boolean waitsForPage() {
        return lines.stream().anyMatch(line -> line.obstacle instanceof OnDisk(var rows) && rows.isPage());
    }

    /// Holds a command that has to wait, as the first of a new queue.
    void add(Arrived command, Obstacle obstacle) {
        Line line = new Line();
        line.obstacle = obstacle;
        line.loads = 1;
        lines.add(line);
        join(line, command);
    }

    /// Holds a command if the previous command of its connection is held, and returns whether it did so.
    boolean addIfBehind(Arrived command) {
        Submit submit = command.submit();
        Line line = lines.isEmpty() ? null : lineOf.get(new Place(submit.name().caller(), submit.after()));
        if (line != null) {
            join(line, command);
        }
        return line != null;
    }

    private void join(Line line, Arrived command) {
        line.commands.add(command);
        lineOf.put(placeOf(command), line);
    }

    private static Place placeOf(Arrived command) {
        Name name = command.submit().name();
        return new Place(name.caller(), name.number());
    }

    /// Executes the commands whose obstacles are gone, as long as the shard's batch has capacity. The next call
    /// starts with the connections that did not get a turn.
    ///
    /// @param lasts tests whether an obstacle still exists
    void resume(GroupStep step, Predicate<Obstacle> lasts, Runner runner) {
        for (int left = lines.size(); left > 0 && step.hasRoom(); left--) {
            Line line = lines.remove();
            if (line.obstacle == null || !lasts.test(line.obstacle)) {
                resume(line, step, runner);
            }
            if (!line.commands.isEmpty()) {
                lines.add(line);
            }
        }
    }

    private void resume(Line line, GroupStep step, Runner runner) {
        while (!line.commands.isEmpty() && step.hasRoom()) {
            Obstacle missing = runner.run(line.commands.getFirst(), line.loads);
            if (missing != null) {
                line.loads += missing.equals(line.obstacle) ? 0 : 1;
                line.obstacle = missing;
                return;
            }
            lineOf.remove(placeOf(line.commands.remove()));
            line.obstacle = null;
            line.loads = 0;
        }
    }

    /// Removes all commands and returns their ids.
    List<Name> clear() {
        List<Name> names = lines.stream()
                .flatMap(line -> line.commands.stream())
                .map(command -> command.submit().name())
                .toList();
        lines.clear();
        lineOf.clear();
        return names;
    }
}
