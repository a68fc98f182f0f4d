package io.murmur.sim.check.execution;

import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import java.util.List;

/// Checks `SET NX` and pops. Two calls must not both win if one knows of the other, or while all nodes agree on the
/// first replica. A second `SET NX` may win if the key can have been deleted in between.
public record DecisionsHaveOneWinner(List<Access> accesses, CallOrder order) implements Checker {

    @Override
    public void check(History history) {
        for (CellHistory cell : CellHistory.of(accesses, order).values()) {
            List<Access> releases = cell.all(Action.Remove.class);
            checkWinners(history, "DecisionsHaveOneWinner.locks", cell.all(Action.Acquire.class), releases);
            checkWinners(history, "DecisionsHaveOneWinner.pops", cell.all(Action.Take.class), List.of());
        }
    }

    private void checkWinners(History history, String rule, List<Access> winners, List<Access> releases) {
        for (int i = 0; i < winners.size(); i++) {
            Access winner = winners.get(i);
            if (order.isCalm(winner.call(), winner.call())) {
                history.judged(rule);
            }
            winners.subList(0, i).stream()
                    .filter(other -> areSerial(other, winner))
                    .filter(other -> releases.stream().noneMatch(release -> mayBeBetween(release, other, winner)))
                    .forEach(other -> history.violate("two winners: " + other + " and " + winner));
        }
    }

    private boolean areSerial(Access one, Access other) {
        return order.knows(one, other) || order.knows(other, one) || order.isCalm(one.call(), other.call());
    }

    private boolean mayBeBetween(Access release, Access one, Access other) {
        return (!order.knows(one, release) && order.mayPrecede(release, other))
                || (!order.knows(other, release) && order.mayPrecede(release, one));
    }
}
