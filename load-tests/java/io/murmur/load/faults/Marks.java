package io.murmur.load.faults;

import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.resp.Request;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares the unique marks that clients have appended to a key with the marks in its last read. This shows how many
/// operations were lost or applied twice. The linearizability checker shows only that no valid order exists.
///
/// @param lost the marks that were acknowledged before that read, but are missing
/// @param twice the marks that are present more than once
/// @param refused the marks that are present, although their client was told that the command was not executed
record Marks(int lost, int twice, int refused) {

    /// The last character of each mark.
    static final char END = ';';

    static final Marks NONE = new Marks(0, 0, 0);

    /// @param key a key that was changed only by appending marks
    static Marks of(String key, List<Operation> history) {
        return history.stream()
                .filter(operation -> isRead(operation, key))
                .max(Comparator.comparingLong(Operation::sentNanos))
                .map(read -> shownBy(read, key, history))
                .orElse(NONE);
    }

    private static boolean isRead(Operation operation, String key) {
        Request first = operation.commands().getFirst();
        return operation.isAnswered() && !operation.isTransaction() && isOn(first, "GET", key);
    }

    private static boolean isOn(Request command, String name, String key) {
        return command.is(0, name) && command.text(1).equals(key);
    }

    private static Marks shownBy(Operation read, String key, List<Operation> history) {
        Map<String, Integer> shown = new HashMap<>();
        String text = ((Outcome.Answered) read.outcome()).answer().toString();
        for (String mark : text.split(String.valueOf(END), -1)) {
            shown.merge(mark + END, 1, Integer::sum);
        }
        int lost = 0;
        int twice = 0;
        int refused = 0;
        for (Operation operation : history) {
            for (Request command : operation.commands()) {
                if (isOn(command, "APPEND", key)) {
                    int times = shown.getOrDefault(command.text(2), 0);
                    lost += times == 0 && operation.endNanos() <= read.sentNanos() ? 1 : 0;
                    twice += times > 1 ? 1 : 0;
                    refused += times > 0 && operation.outcome() instanceof Outcome.Refused ? 1 : 0;
                }
            }
        }
        return new Marks(lost, twice, refused);
    }

    Marks plus(Marks other) {
        return new Marks(lost + other.lost, twice + other.twice, refused + other.refused);
    }
}
