package io.murmur.lab.linear;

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
    private record Event(long nanos, int operation, boolean isAnswer) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return nanos == other.nanos ? Boolean.compare(isAnswer, other.isAnswer) : Long.compare(nanos, other.nanos);
        }
    }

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
    /// The position of each operation's request in [#events].
    private final int[] requests;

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
            keys[i] = model.addKeysOf(operation);
            changedNothing[i] = Facts.changedNothing(operation);
            int number = i;
            firstEquivalent[i] =
                    operation.isAnswered() ? i : firstUnansweredByText.computeIfAbsent(textOf(operation), _ -> number);
            sorted.add(new Event(operation.sentNanos(), i, false));
            if (operation.isAnswered()) {
                sorted.add(new Event(operation.endNanos(), i, true));
            }
        }
        sorted.sort(null);
        events = new int[sorted.size()];
        requests = new int[operations.size()];
        for (int i = 0; i < events.length; i++) {
            Event event = sorted.get(i);
            events[i] = event.operation() * 2 + (event.isAnswer() ? 1 : 0);
            if (!event.isAnswer()) {
                requests[event.operation()] = i;
            }
        }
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

    /// Returns the event at which an operation is sent.
    int requestOf(int operation) {
        return requests[operation];
    }

    int operationAt(int event) {
        return events[event] >> 1;
    }

    boolean isAnswerAt(int event) {
        return (events[event] & 1) == 1;
    }
}
