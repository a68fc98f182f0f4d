package io.murmur.sim.check.execution;

import io.murmur.machine.Key;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import io.murmur.sim.execution.Tally;
import java.util.List;
import java.util.stream.Stream;

/// Checks strings, fields, scores, members of sets and additions to HyperLogLogs.
///
/// - A put that was acknowledged or read is shown, unless it may have been removed or replaced, or may have expired.
/// - A cell exists only through a write that was not refused, is not superseded and has not expired. The same holds
///   for the value that it shows.
///
/// @param hyperLogLogs the keys in which a concurrent addition can keep earlier additions from being removed
public record CellsMatchWrites(List<Access> accesses, CallOrder order, List<Key> hyperLogLogs) implements Checker {

    @Override
    public void check(History history) {
        for (CellHistory cell : CellHistory.of(accesses, order).values()) {
            List<Access> puts = cell.all(Action.Put.class);
            List<Access> writes = Stream.concat(puts.stream(), cell.all(Action.Add.class).stream())
                    .toList();
            for (Access read : cell.all(Action.Read.class)) {
                puts.forEach(put -> checkPresent(history, cell, put, read));
                checkGone(history, cell, writes, read);
            }
        }
    }

    private static void checkPresent(History history, CellHistory cell, Access put, Access read) {
        if (!cell.isKnownTo(read, put) || cell.mayBeGone(put, read)) {
            return;
        }
        history.judged("CellsMatchWrites.present");
        Tally value = CellHistory.valueOf(read);
        if (value == null || (value.token() != ((Action.Put) put.action()).token() && !cell.mayBeHidden(put, read))) {
            history.violate("lost: " + put + " is not shown by " + read);
        }
    }

    private void checkGone(History history, CellHistory cell, List<Access> writes, Access read) {
        Tally value = CellHistory.valueOf(read);
        List<Access> candidates = writes.stream()
                .filter(write -> order.mayPrecede(write, read))
                .filter(write -> value == null
                        || value.token() == 0
                        || (write.action() instanceof Action.Put && CellHistory.shows(read, write)))
                .toList();
        List<Access> standing = candidates.stream()
                .filter(write -> !cell.isSuperseded(write, read))
                .toList();
        if (!standing.stream().allMatch(write -> cell.hasExpired(write, read))
                || (!candidates.isEmpty() && mayBeCombined(read))) {
            return;
        }
        if (!candidates.isEmpty()) {
            history.judged(standing.isEmpty() ? "CellsMatchWrites.removed" : "CellsMatchWrites.expired");
        }
        if (value != null) {
            history.violate("shown though gone: " + read + "; written by " + candidates);
        }
    }

    /// Returns whether an addition to a HyperLogLog may have been concurrent with a delete or an expiry.
    private boolean mayBeCombined(Access read) {
        if (!hyperLogLogs.contains(read.cell().key())) {
            return false;
        }
        List<Access> ends = accesses.stream()
                .filter(access -> access.cell().equals(read.cell()))
                .filter(access -> access.action() instanceof Action.Remove || access.action() instanceof Action.Expire)
                .toList();
        return accesses.stream()
                .filter(access -> access.action() instanceof Action.Put
                        && access.cell().key().equals(read.cell().key()))
                .anyMatch(put -> ends.stream().anyMatch(end -> !order.knows(put, end) && !order.knows(end, put)));
    }
}
