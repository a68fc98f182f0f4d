package io.murmur.consensus.group;

import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.group.GroupMessage.Submit;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The commands that wait for rows from disk or for a lock, and those that follow them on their connections. Other
/// connections do not wait. Belongs to a leader for one term. Mutable.
final class HeldCommands {

    /// A command, and when it arrived at this node.
    ///
    /// @param sequence see [LockTable#sequence]
    record Arrived(Submit submit, long nanos, long sequence) {}

    /// What a command waits for.
    sealed interface Obstacle {}

    record OnDisk(WantedRows rows) implements Obstacle {}

    /// @param untilNanos when the command stops waiting
    record Locked(TransactionId holder, Caller caller, long untilNanos) implements Obstacle {}

    @FunctionalInterface
    interface Runner {
        /// Runs a command, or returns what it has to wait for.
        ///
        /// @param loads for how many different rows the command has waited
        @Nullable
        Obstacle run(Arrived command, int loads);
    }

    /// The commands of one connection. The first one waits.
    private static final class Line {
        private final ArrayDeque<Arrived> commands = new ArrayDeque<>();
        /// Null if the first command has not run yet.
        private @Nullable Obstacle obstacle;

        private int loads;
    }

    private record Place(Caller caller, long number) {}

    private final ArrayDeque<Line> lines = new ArrayDeque<>();
    private final LookupTable<Place, Line> lineOf = new LookupTable<>();

    boolean isEmpty() {
        return lines.isEmpty();
    }

    boolean waitsForPage() {
        return lines.stream().anyMatch(line -> line.obstacle instanceof OnDisk(var rows) && rows.isPage());
    }

    /// Holds a command that has to wait.
    void add(Arrived command, Obstacle obstacle) {
        Line line = new Line();
        line.obstacle = obstacle;
        line.loads = 1;
        lines.add(line);
        join(line, command);
    }

    /// Holds a command if its predecessor is held.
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

    /// Runs the commands whose obstacles are gone, while the step has room. The next call begins with the
    /// connections that had no turn.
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

    /// Forgets all commands, and returns their names.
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
