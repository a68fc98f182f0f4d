package io.murmur.sim.check.execution;

import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import io.murmur.sim.execution.Tally;
import java.math.BigDecimal;
import java.util.List;

/// Checks the integer and fractional increments of keys, fields and scores.
///
/// - An increment that was acknowledged or read counts, unless a call that can have seen it has removed or replaced
///   it, or it may have expired.
/// - No increment counts twice, even if its outcome is unknown. A refused increment does not count.
/// - An increment that was superseded or has expired does not count.
/// - The number is exactly the sum of a written value and the increments that count.
public record IncrementsCountOnce(List<Access> accesses, CallOrder order) implements Checker {

    @Override
    public void check(History history) {
        for (CellHistory cell : CellHistory.of(accesses, order).values()) {
            List<Access> increments = cell.all(Action.Add.class);
            for (Access read : cell.all(Action.Read.class)) {
                checkSum(history, increments, read);
                increments.forEach(increment -> checkIncrement(history, cell, increment, read));
            }
        }
    }

    private void checkSum(History history, List<Access> increments, Access read) {
        Tally value = CellHistory.valueOf(read);
        if (value == null) {
            return;
        }
        BigDecimal sum = BigDecimal.valueOf(Tally.valueOf(value.token()));
        for (Access increment : increments) {
            var add = (Action.Add) increment.action();
            if (value.timesOf(add) > 1) {
                history.violate("counted twice: " + increment + " by " + read);
                return;
            } else if (value.timesOf(add) == 1 && order.mayPrecede(increment, read)) {
                sum = sum.add(Tally.amountOf(add));
            }
        }
        if (sum.compareTo(value.number()) != 0) {
            history.violate("not a sum of the increments, which give " + sum + ": " + read);
        }
    }

    private void checkIncrement(History history, CellHistory cell, Access increment, Access read) {
        boolean counts = CellHistory.shows(read, increment);
        if (cell.isKnownTo(read, increment) && !cell.mayBeGone(increment, read)) {
            boolean isFractional = ((Action.Add) increment.action()).isFractional();
            history.judged(isFractional ? "IncrementsCountOnce.fractions" : "IncrementsCountOnce.integers");
            if (!counts) {
                history.violate("not counted: " + increment + " by " + read);
            }
        } else if (cell.isSuperseded(increment, read)) {
            history.judged("IncrementsCountOnce.superseded");
            if (counts) {
                history.violate("counted though superseded: " + increment + " by " + read);
            }
        } else if (cell.hasExpired(increment, read)) {
            history.judged("IncrementsCountOnce.expired");
            if (counts) {
                history.violate("counted though expired: " + increment + " by " + read);
            }
        } else if (counts && !increment.call().isAcknowledged()) {
            history.judged("IncrementsCountOnce.unknown");
        }
    }
}
