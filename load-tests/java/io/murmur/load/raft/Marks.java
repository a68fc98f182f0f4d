package io.murmur.load.raft;

import io.murmur.linear.Operation;
import io.murmur.linear.Operation.Outcome;
import io.murmur.resp.Request;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares the marks that clients have appended to a key with those that its last read has shown. So it is known
/// how many operations were lost or done twice, where the checker only shows that there is no order.
///
/// @param lost acknowledged before that read, and not there
/// @param twice there more than once
/// @param refused there, though their client was told that nothing was done
record Marks(int lost, int twice, int refused) {

    /// The last character of each mark.
    static final char END = ';';

    static final Marks NONE = new Marks(0, 0, 0);

    /// @param key to which marks were appended, and that nobody changed otherwise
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
