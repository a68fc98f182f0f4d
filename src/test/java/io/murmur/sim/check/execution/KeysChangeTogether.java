package io.murmur.sim.check.execution;

import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import io.murmur.sim.execution.Call;
import io.murmur.sim.execution.Cell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Checks that a transaction or a script is atomic at the replica that executes it. While all nodes agree on that
/// replica, another transaction or script sees either all of its increments or none.
public record KeysChangeTogether(List<Access> accesses, CallOrder order) implements Checker {

    private record Sight(Access increment, Access read) {}

    @Override
    public void check(History history) {
        Map<Cell, CellHistory> cells = CellHistory.of(accesses, order);
        Map<Call, List<Access>> readers = byCall(Action.Read.class);
        byCall(Action.Add.class)
                .forEach((writer, increments) -> readers.forEach((reader, reads) -> {
                    if (increments.size() > 1 && !writer.equals(reader) && order.isCalm(writer, reader)) {
                        checkSights(history, sightsOf(cells, increments, reads));
                    }
                }));
    }

    private Map<Call, List<Access>> byCall(Class<? extends Action> kind) {
        return accesses.stream()
                .filter(access -> kind.isInstance(access.action()))
                .filter(access -> access.call().isExecuted() && access.call().isAcknowledged())
                .collect(Collectors.groupingBy(Access::call, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<Sight> sightsOf(Map<Cell, CellHistory> cells, List<Access> increments, List<Access> reads) {
        return increments.stream()
                .flatMap(increment -> reads.stream()
                        .filter(read -> read.cell().equals(increment.cell()))
                        .filter(read ->
                                !Objects.requireNonNull(cells.get(read.cell())).mayBeGone(increment, read))
                        .map(read -> new Sight(increment, read)))
                .toList();
    }

    private void checkSights(History history, List<Sight> sights) {
        if (sights.stream().map(sight -> sight.read().cell().key()).distinct().count() < 2) {
            return;
        }
        Sight first = sights.getFirst();
        if (order.mayPrecede(first.increment(), first.read()) && !order.precedes(first.increment(), first.read())) {
            history.judged("KeysChangeTogether");
        }
        long shown = sights.stream()
                .filter(sight -> CellHistory.shows(sight.read(), sight.increment()))
                .count();
        if (shown != 0 && shown != sights.size()) {
            history.violate("seen in part: " + first.increment().call() + " by "
                    + first.read().call());
        }
    }
}
