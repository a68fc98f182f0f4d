package io.murmur.linear;

import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// The operations of a group, numbered in the order in which they were sent, and the moments at which they were sent
/// and answered. Of a request and an answer at the same time the request counts as earlier: so they overlap.
final class Events {

    /// One moment.
    private record Event(long nanos, int operation, boolean isAnswer) {}

    final List<Operation> operations;
    /// The keys of each operation, by their places in the model.
    final int[][] keys;
    /// The first unanswered operation with the same commands; the operation's own number for answered ones.
    final int[] twins;
    /// Whether an answer says that its operation changed nothing.
    final boolean[] areIdle;
    private final int[] events;

    Events(List<Operation> unordered, Model model) {
        operations = unordered.stream()
                .sorted(Comparator.comparingLong(Operation::sentNanos))
                .toList();
        keys = new int[operations.size()][];
        twins = new int[operations.size()];
        areIdle = new boolean[operations.size()];
        List<Event> sorted = new ArrayList<>();
        Map<String, Integer> unanswered = new HashMap<>();
        for (int i = 0; i < keys.length; i++) {
            Operation operation = operations.get(i);
            keys[i] = Facts.keysOf(operation).stream().mapToInt(model::placeOf).toArray();
            areIdle[i] = Facts.changedNothing(operation);
            int number = i;
            twins[i] = operation.isAnswered() ? i : unanswered.computeIfAbsent(textOf(operation), _ -> number);
            sorted.add(new Event(operation.sentNanos(), i, false));
            if (operation.isAnswered()) {
                sorted.add(new Event(operation.endNanos(), i, true));
            }
        }
        sorted.sort(Comparator.comparingLong(Event::nanos).thenComparing(Event::isAnswer));
        events = sorted.stream()
                .mapToInt(event -> event.operation() * 2 + (event.isAnswer() ? 1 : 0))
                .toArray();
    }

    private static String textOf(Operation operation) {
        StringBuilder text = new StringBuilder();
        for (Request command : operation.commands()) {
            text.append(command.size());
            for (int i = 0; i < command.size(); i++) {
                text.append(' ').append(HexFormat.of().formatHex(command.at(i)));
            }
        }
        return text.toString();
    }

    int size() {
        return events.length;
    }

    int operationAt(int event) {
        return events[event] >> 1;
    }

    boolean isAnswerAt(int event) {
        return (events[event] & 1) == 1;
    }
}
