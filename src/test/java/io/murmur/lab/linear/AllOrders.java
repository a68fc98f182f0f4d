package io.murmur.lab.linear;

import java.util.ArrayList;
import java.util.List;

/// A reference checker that tries all orders of a small history. It is slow, but simple enough to trust.
final class AllOrders {

    private AllOrders() {}

    static boolean anyFits(List<Operation> history) {
        List<Operation> possible = history.stream()
                .filter(operation -> !(operation.outcome() instanceof Operation.Outcome.Refused))
                .toList();
        Model model = new Model();
        possible.forEach(model::addKeysOf);
        return anyFits(possible, model, model.initialState());
    }

    private static boolean anyFits(List<Operation> left, Model model, State state) {
        if (left.stream().noneMatch(Operation::isAnswered)) {
            return true;
        }
        for (Operation next : left) {
            boolean mayBeNext = left.stream().allMatch(other -> next.sentNanos() <= other.endNanos());
            State after = mayBeNext ? model.run(state, next) : null;
            if (after != null) {
                List<Operation> rest = new ArrayList<>(left);
                rest.removeIf(next::equals);
                if (anyFits(rest, model, after)) {
                    return true;
                }
            }
        }
        return false;
    }
}
