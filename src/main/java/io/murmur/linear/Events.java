package io.murmur.linear;

import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// The timeline of a group of operations. Each operation has a request event, and a reply event if it got a reply.
/// Operations are numbered in the order in which they were sent.
///
/// If a request and a reply have the same time, the request counts as earlier, so that the two operations overlap.
final class Events {

    /// The request or the reply of one operation.
    private record Event(long nanos, int operation, boolean isAnswer) {}

    final List<Operation> operations;
    /// The keys of each operation, as their indexes in the [Model].
    final int[][] keys;
    /// For an operation without a reply, the first such operation with identical commands. For other operations,
    /// their own number.
    final int[] firstEquivalent;
    /// For each operation, whether its reply proves that it changed nothing.
    final boolean[] changedNothing;
    /// The events in time order. The entry 2n is the request of operation n, and 2n + 1 is its reply.
    private final int[] events;

    Events(List<Operation> unordered, Model model) {
        operations = unordered.stream()
                .sorted(Comparator.comparingLong(Operation::sentNanos))
                .toList();
        keys = new int[operations.size()][];
        firstEquivalent = new int[operations.size()];
        changedNothing = new boolean[operations.size()];
        List<Event> sorted = new ArrayList<>();
        Map<String, Integer> firstUnansweredByText = new HashMap<>();
        for (int i = 0; i < keys.length; i++) {
            Operation operation = operations.get(i);
            keys[i] = Facts.keysOf(operation).stream().mapToInt(model::indexOf).toArray();
            changedNothing[i] = Facts.changedNothing(operation);
            int number = i;
            firstEquivalent[i] =
                    operation.isAnswered() ? i : firstUnansweredByText.computeIfAbsent(textOf(operation), _ -> number);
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

    /// Returns a text that is equal exactly for operations with identical commands.
    private static String textOf(Operation operation) {
        StringBuilder text = new StringBuilder();
        for (Request command : operation.commands()) {
            text.append(command.size());
            for (int i = 0; i < command.size(); i++) {
                text.append(' ').append(HexFormat.of().formatHex(command.bytesAt(i)));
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
