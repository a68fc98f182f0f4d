package io.murmur.lab.linear;

import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Searches for a violation in the projections of a large group onto a few keys at a time.
///
/// Transactions may link thousands of keys. A valid order for the whole group is also valid for its commands on any
/// subset of the keys. So if a small subset has no valid order, which is quick to find out, the whole group has none.
/// The subsets tried are each single key, and the keys of each operation.
final class Projections {

    private final Map<Key, List<Operation>> byKey = new HashMap<>();
    private final Set<Set<Key>> keySubsets = new LinkedHashSet<>();

    Projections(List<Operation> group) {
        for (Operation operation : group) {
            Set<Key> keys = Facts.keysOf(operation);
            for (Key key : keys) {
                byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(operation);
                keySubsets.add(Set.of(key));
            }
        }
        group.forEach(operation -> keySubsets.add(Facts.keysOf(operation)));
        if (byKey.size() == 1) {
            // The only projection would be the whole group.
            keySubsets.clear();
        }
    }

    /// Returns a projection that is not linearizable, or null if none was found.
    ///
    /// @param runsMax the number of runs of operations after which the search stops
    @Nullable
    Failure find(long runsMax) {
        long runs = 0;
        for (Set<Key> keys : keySubsets) {
            List<Operation> projected = projectedOn(keys);
            Search search = new Search(projected, runsMax - runs);
            if (!projected.isEmpty() && search.run() == Search.Result.NO_ORDER) {
                return new Failure(projected, search);
            }
            runs += search.runs();
            if (runs >= runsMax) {
                return null;
            }
        }
        return null;
    }

    /// Returns the operations reduced to their commands on `keys`. Returns an empty list if a command that also has
    /// other keys may have changed one of `keys`.
    private List<Operation> projectedOn(Set<Key> keys) {
        Set<Operation> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Operation> operationsOnKeys = new ArrayList<>();
        for (Key key : keys) {
            byKey.getOrDefault(key, List.of()).stream().filter(seen::add).forEach(operationsOnKeys::add);
        }
        List<Operation> projected = new ArrayList<>();
        for (Operation operation : operationsOnKeys) {
            List<Request> commands = new ArrayList<>();
            List<Reply> answers = new ArrayList<>();
            List<Reply> allReplies = answersOf(operation);
            for (int i = 0; i < operation.commands().size(); i++) {
                Request command = operation.commands().get(i);
                Set<Key> commandKeys = Facts.keysOf(command);
                if (keys.containsAll(commandKeys)) {
                    commands.add(command);
                    // If the replies are unknown, this is a placeholder that is never compared.
                    answers.add(allReplies.isEmpty() ? Reply.number(0) : allReplies.get(i));
                } else if (!Facts.isReadOnly(command) && !Collections.disjoint(keys, commandKeys)) {
                    return List.of();
                }
            }
            if (commands.size() == operation.commands().size()) {
                projected.add(operation);
            } else if (!commands.isEmpty()) {
                Operation.Outcome outcome = allReplies.isEmpty()
                        ? new Operation.Outcome.Unanswered()
                        : new Operation.Outcome.Answered(operation.endNanos(), new Reply.Array(answers));
                projected.add(new Operation(operation.client(), commands, true, operation.sentNanos(), outcome));
            }
        }
        return List.copyOf(projected);
    }

    /// Returns the replies to the commands of a transaction, or an empty list if the individual replies are
    /// unknown.
    private static List<Reply> answersOf(Operation operation) {
        List<Reply> answers = operation.outcome() instanceof Operation.Outcome.Answered(_, var answer)
                ? Answers.elementsOf(answer)
                : null;
        return answers == null || answers.size() != operation.commands().size() ? List.of() : answers;
    }
}
