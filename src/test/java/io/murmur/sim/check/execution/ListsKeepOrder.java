package io.murmur.sim.check.execution;

import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import io.murmur.sim.execution.Cell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks the order of lists, to which each value is pushed once. [CellsMatchWrites] checks which values they have.
///
/// - No read shows a value twice, and all reads show two values in the same order.
/// - A value is nearer to the end that it was pushed to than the values that its push knew of.
public record ListsKeepOrder(List<Access> accesses, CallOrder order) implements Checker {

    private record Pair(Cell list, String left, String right) {}

    @Override
    public void check(History history) {
        Map<Pair, Access> shown = new LinkedHashMap<>();
        for (Access read : accesses) {
            if (read.action() instanceof Action.Sequence(var values)) {
                pairsOf(read.cell(), values).forEach(pair -> shown.putIfAbsent(pair, read));
            }
        }
        shown.forEach((pair, read) -> {
            Access opposite = shown.get(new Pair(pair.list(), /* left= */ pair.right(), /* right= */ pair.left()));
            if (opposite != null) {
                history.violate("no single order: " + pair + " in " + read + " and in " + opposite);
            }
        });
        List<Access> pushes = accesses.stream()
                .filter(access -> access.action() instanceof Action.Push)
                .toList();
        for (Access later : pushes) {
            pushes.stream()
                    .filter(earlier -> earlier.cell().equals(later.cell()) && order.knows(later, earlier))
                    .forEach(earlier -> checkPlace(history, shown, earlier, later));
        }
    }

    private static Stream<Pair> pairsOf(Cell list, List<String> values) {
        return IntStream.range(0, values.size())
                .boxed()
                .flatMap(right ->
                        values.subList(0, right).stream().map(left -> new Pair(list, left, values.get(right))));
    }

    private static void checkPlace(History history, Map<Pair, Access> shown, Access earlier, Access later) {
        var push = (Action.Push) later.action();
        String known = ((Action.Push) earlier.action()).value();
        Access onLeft = shown.get(new Pair(later.cell(), push.value(), known));
        Access onRight = shown.get(new Pair(later.cell(), known, push.value()));
        if (onLeft != null || onRight != null) {
            history.judged("ListsKeepOrder");
        }
        Access wrong = push.isLeft() ? onRight : onLeft;
        if (wrong != null) {
            history.violate("out of order: " + later + " follows " + earlier + ", but not in " + wrong);
        }
    }
}
