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

/// Records the commands that the playground has sent, and checks them for lost writes and stale reads. Thread-safe.
final class CommandLog {

    private static final int KEPT_MAX = 10_000;
    private static final int SHOWN_MAX = 12;
    private static final List<String> WORDS = List.of("tea", "milk", "rice", "jam", "fig", "oats", "salt", "plum");
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_:.-]+");

    private final List<DevNode> nodes;
    private final ArrayDeque<Recorded> commands = new ArrayDeque<>();
    private int lastValue;

    CommandLog(List<DevNode> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /// Returns a value that is easy to recognise and that no other write uses.
    synchronized String nextValue() {
        return WORDS.get(lastValue % WORDS.size()) + "-" + ++lastValue;
    }

    synchronized PlaygroundState.Command add(Recorded command) {
        commands.addFirst(command);
        if (commands.size() > KEPT_MAX) {
            commands.removeLast();
        }
        return shown(command);
    }

    synchronized List<PlaygroundState.Command> latest() {
        return commands.stream().limit(SHOWN_MAX).map(this::shown).toList();
    }

    private PlaygroundState.Command shown(Recorded command) {
        Item item = command.item();
        List<String> words = command.isWrite() ? item.write(command.values().getFirst()) : item.read();
        String values =
                command.values().stream().filter(value -> !value.isEmpty()).collect(Collectors.joining(", "));
        String reply = command.isWrite() ? "OK" : values.isEmpty() ? "(nil)" : values;
        return new PlaygroundState.Command(
                command.node(),
                item.protocol(),
                "redis-cli -p " + nodes.get(command.node()).ports().single() + " "
                        + words.stream().map(CommandLog::quoted).collect(Collectors.joining(" ")),
                command.outcome().name().toLowerCase(Locale.ROOT),
                command.isAcknowledged() ? reply : command.error(),
                command.millis());
    }

    /// Quotes a word for a POSIX shell.
    static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /// Counts the writes by outcome, the lost writes and the stale reads. Values written by other clients and keys
    /// deleted by them are ignored, because they cannot be checked.
    ///
    /// @param rows the state of the replicas, in the order of `items`
    /// @param nanos a time before the replicas were read. Only writes acknowledged before it must be in `rows`
    synchronized PlaygroundState.Counters counters(List<Item> items, List<PlaygroundState.Row> rows, long nanos) {
        History history = new History(commands);
        Predicate<List<String>> isOurs =
                values -> !values.isEmpty() && values.stream().allMatch(history::knows);
        long lost = IntStream.range(0, rows.size())
                .filter(i -> {
                    List<String> values = rows.get(i).agreed();
                    return values != null && isOurs.test(values) && history.lacksWrite(items.get(i), values, nanos);
                })
                .count();
        return new PlaygroundState.Counters(
                writes(Recorded.Outcome.ACKNOWLEDGED),
                writes(Recorded.Outcome.REFUSED),
                writes(Recorded.Outcome.UNKNOWN),
                lost,
                commands.stream()
                        .filter(read -> isOurs.test(read.values()) && history.isStale(read))
                        .count());
    }

    private long writes(Recorded.Outcome outcome) {
        return commands.stream()
                .filter(one -> one.isWrite() && one.outcome() == outcome)
                .count();
    }
}
