package io.murmur.lab.playground;

import io.murmur.lab.local.DevNode;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Recorded;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Records the commands that the playground has sent, and checks them for lost writes and stale reads. Thread-safe.
final class CommandLog {

    private static final int KEPT_COMMANDS_MAX = 10_000;
    private static final int SHOWN_COMMANDS_MAX = 12;
    private static final List<String> WORDS = List.of("tea", "milk", "rice", "jam", "fig", "oats", "salt", "plum");
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[A-Za-z0-9_:.-]+");

    private final List<DevNode> nodes;
    private final ArrayDeque<Recorded> commands = new ArrayDeque<>();
    private int lastValue;
    private @Nullable Long diskLossNanos;

    CommandLog(List<DevNode> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /// Returns a value that is easy to recognise and that no other write uses.
    synchronized String nextValue() {
        return WORDS.get(lastValue % WORDS.size()) + "-" + ++lastValue;
    }

    synchronized PlaygroundState.Command add(Recorded command) {
        commands.addFirst(command);
        if (commands.size() > KEPT_COMMANDS_MAX) {
            commands.removeLast();
        }
        return toView(command);
    }

    synchronized void noteDiskLoss(long nanos) {
        diskLossNanos = nanos;
    }

    synchronized List<PlaygroundState.Command> latest() {
        return commands.stream().limit(SHOWN_COMMANDS_MAX).map(this::toView).toList();
    }

    private PlaygroundState.Command toView(Recorded command) {
        Item item = command.item();
        List<String> arguments =
                command.isWrite() ? item.writeCommand(command.values().getFirst()) : item.readCommand();
        String values =
                command.values().stream().filter(value -> !value.isEmpty()).collect(Collectors.joining(", "));
        String reply = command.isWrite() ? "OK" : values.isEmpty() ? "(nil)" : values;
        return new PlaygroundState.Command(
                command.node(),
                item.protocol(),
                "redis-cli -p " + nodes.get(command.node()).ports().single() + " "
                        + arguments.stream().map(CommandLog::shellQuote).collect(Collectors.joining(" ")),
                command.outcome().name().toLowerCase(Locale.ROOT),
                command.isAcknowledged() ? reply : command.error(),
                command.latencyMillis());
    }

    /// Quotes a word for a POSIX shell.
    static String shellQuote(String argument) {
        return NEEDS_NO_QUOTES.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }

    /// Counts the writes by outcome, the lost writes and the stale reads. Values written by other clients and keys
    /// deleted by them are ignored, because they cannot be checked. But a missing key counts as lost if it was
    /// written before a disk was destroyed.
    ///
    /// @param rows the state of the replicas, in the order of `items`
    /// @param beforeReadNanos a time before the replicas were read. Only writes acknowledged before it must be in
    ///     `rows`
    synchronized PlaygroundState.Counters counters(
            List<Item> items, List<PlaygroundState.Row> rows, long beforeReadNanos) {
        History history = new History(commands);
        Predicate<List<String>> wasWrittenByPlayground =
                values -> !values.isEmpty() && values.stream().allMatch(history::containsWrite);
        Long lossNanos = diskLossNanos;
        long lost = IntStream.range(0, rows.size())
                .filter(i -> {
                    List<String> values = rows.get(i).agreed();
                    if (values != null && values.isEmpty() && lossNanos != null) {
                        return history.lacksWrite(items.get(i), values, lossNanos);
                    }
                    return values != null
                            && wasWrittenByPlayground.test(values)
                            && history.lacksWrite(items.get(i), values, beforeReadNanos);
                })
                .count();
        return new PlaygroundState.Counters(
                countWrites(Recorded.Outcome.ACKNOWLEDGED),
                countWrites(Recorded.Outcome.REFUSED),
                countWrites(Recorded.Outcome.UNKNOWN),
                lost,
                commands.stream()
                        .filter(read -> wasWrittenByPlayground.test(read.values()) && history.isStale(read))
                        .count());
    }

    private long countWrites(Recorded.Outcome outcome) {
        return commands.stream()
                .filter(command -> command.isWrite() && command.outcome() == outcome)
                .count();
    }
}
