package io.murmur.sim.check.execution;

import io.murmur.sim.World;
import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Action;
import io.murmur.sim.execution.Cell;
import io.murmur.sim.execution.Tally;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All accesses of one cell. It says which writes a read must show, and which it must not show. A write is an
/// increment or a put. Between the two answers lies everything that concurrent calls may cause.
final class CellHistory {

    private final CallOrder order;
    private final List<Access> accesses;
    private final List<Access> reads;
    private final List<Access> expiries;
    /// The puts and removals. Both supersede the writes that they know.
    private final List<Access> replacements;

    // These results do not depend on the read that is checked, so they are computed once for each access.
    private final IdentityHashMap<Access, List<Access>> readsBefore = new IdentityHashMap<>();
    private final IdentityHashMap<Access, List<Access>> possibleRemovals = new IdentityHashMap<>();
    private final IdentityHashMap<Access, List<Access>> successors = new IdentityHashMap<>();

    private CellHistory(CallOrder order, List<Access> accesses) {
        this.order = order;
        this.accesses = accesses;
        this.reads = all(Action.Read.class);
        this.expiries = all(Action.Expire.class);
        this.replacements = accesses.stream()
                .filter(access -> access.action() instanceof Action.Put || access.action() instanceof Action.Remove)
                .toList();
    }

    static Map<Cell, CellHistory> of(List<Access> accesses, CallOrder order) {
        Map<Cell, CellHistory> cells = new LinkedHashMap<>();
        accesses.stream()
                .collect(Collectors.groupingBy(Access::cell, LinkedHashMap::new, Collectors.toList()))
                .forEach((cell, ofCell) -> cells.put(cell, new CellHistory(order, ofCell)));
        return cells;
    }

    List<Access> all(Class<? extends Action> kind) {
        return accesses.stream()
                .filter(access -> kind.isInstance(access.action()))
                .toList();
    }

    static @Nullable Tally valueOf(Access read) {
        return ((Action.Read) read.action()).value();
    }

    /// Returns whether a read shows this very write. That cannot be told for a member of a set.
    static boolean shows(Access read, Access write) {
        Tally value = valueOf(read);
        return value != null
                && (write.action() instanceof Action.Add add
                        ? value.timesOf(add) > 0
                        : write.action() instanceof Action.Put(var token, _)
                                && token != 0
                                && token == value.token());
    }

    /// Returns whether the read must know the write, which may have been superseded since.
    boolean isKnownTo(Access read, Access write) {
        return (isCertain(write) && order.knows(read, write))
                || (order.visibility() == CallOrder.Visibility.WRITES_AND_READS
                        && isComplete(write, read)
                        && reads.stream().anyMatch(earlier -> order.precedes(earlier, read) && shows(earlier, write)));
    }

    /// Returns whether a removal or an expiry may have ended the write before the read. For an increment, a put may
    /// have done so too.
    boolean mayBeGone(Access write, Access read) {
        List<Access> removals = possibleRemovals.computeIfAbsent(
                write,
                _ -> replacements.stream()
                        .filter(other -> mayRemove(other, write))
                        .toList());
        return removals.stream().anyMatch(other -> order.mayPrecede(other, read))
                || expiries.stream().anyMatch(expiry -> mayExpire(expiry, write, read));
    }

    private boolean mayRemove(Access other, Access write) {
        boolean isIncrement = write.action() instanceof Action.Add;
        if (!isIncrement && other.action() instanceof Action.Put) {
            return false;
        } else if (!isIncrement && write.cell().element() == null) {
            // Under last-writer-wins, a delete can hide a value that it has not seen.
            return !order.knows(write, other);
        }
        return !order.precedes(other, write) && !hasMissed(other, write);
    }

    /// Returns whether the call of `other` has read the cell and not found the write. It cannot supersede it then.
    private boolean hasMissed(Access other, Access write) {
        return !other.isOfSameCall(write)
                && readsBefore(other).stream()
                        .anyMatch(read ->
                                write.action() instanceof Action.Add ? !shows(read, write) : valueOf(read) == null);
    }

    private List<Access> readsBefore(Access access) {
        return readsBefore.computeIfAbsent(
                access,
                _ -> reads.stream()
                        .filter(read -> read.isOfSameCall(access) && read.index() < access.index())
                        .toList());
    }

    /// Returns whether the read may show another put in place of this one.
    boolean mayBeHidden(Access put, Access read) {
        return replacements.stream()
                .anyMatch(other -> other.action() instanceof Action.Put
                        && !other.equals(put)
                        && order.mayPrecede(other, read)
                        && !order.knows(put, other));
    }

    private boolean mayExpire(Access expiry, Access write, Access read) {
        long at = timeOf(expiry);
        boolean isCleared = isOwn(expiry) && write.action() instanceof Action.Put;
        boolean isSpared = order.knows(write, expiry) && (isCleared || at < startMillis(write));
        return at <= endMillis(read)
                && order.mayPrecede(expiry, read)
                && !isSpared
                && expiries.stream().noneMatch(later -> extendsInTime(later, expiry, write, read));
    }

    private boolean extendsInTime(Access later, Access expiry, Access write, Access read) {
        return isOwn(later) == isOwn(expiry)
                && order.knows(later, expiry)
                && endMillis(later) < timeOf(expiry)
                && order.knows(later, write)
                && order.knows(read, later);
    }

    /// Returns whether the read must know of a put or a removal that has superseded the write.
    boolean isSuperseded(Access write, Access read) {
        List<Access> superseding = successors.computeIfAbsent(
                write,
                _ -> replacements.stream()
                        .filter(other -> isCertain(other) && mustHaveSeen(other, write))
                        .filter(other -> !mayOutliveRemoval(write, other))
                        .toList());
        return superseding.stream().anyMatch(other -> order.knows(read, other));
    }

    /// A program removes nothing from a key that has expired. A later expiry time that is concurrent with both can then
    /// bring the write back.
    private boolean mayOutliveRemoval(Access write, Access removal) {
        return removal.call().isExecuted()
                && removal.action() instanceof Action.Remove
                && expiries.stream()
                        .filter(expiry -> mayExpire(expiry, write, removal))
                        .anyMatch(expiry -> expiries.stream()
                                .anyMatch(later -> timeOf(later) > timeOf(expiry)
                                        && !order.knows(expiry, later)
                                        && !order.knows(removal, later)
                                        && !(order.knows(later, expiry)
                                                && later.call().isExecuted()
                                                && startMillis(later) > timeOf(expiry))));
    }

    /// A plain `SET` does not count here, because its second round can create it again after it was seen.
    private boolean hasSeen(Access other, Access write) {
        return !isPlainSet(write) && readsBefore(other).stream().anyMatch(read -> shows(read, write));
    }

    /// Returns whether the read must know of an expiry time of the write that has passed.
    boolean hasExpired(Access write, Access read) {
        return expiries.stream()
                .anyMatch(expiry -> timeOf(expiry) < startMillis(read)
                        && order.knows(expiry, write)
                        && order.knows(read, expiry)
                        && expiries.stream().noneMatch(other -> mayExtend(other, expiry, read))
                        && replacements.stream().noneMatch(other -> mayKeepIncrement(other, write, expiry, read)));
    }

    /// A `SET` without an expiry time has the deadline "never", which wins over a concurrent `EXPIRE`. So a
    /// concurrent increment stays with the new value, unless it had expired before the `SET`. An `HSET` is no
    /// deadline. A `SET` with a time counts as an expiry, in [#mayExtend].
    private boolean mayKeepIncrement(Access put, Access write, Access expiry, Access read) {
        return write.action() instanceof Action.Add
                && write.cell().element() == null
                && put.action() instanceof Action.Put
                && expiries.stream().noneMatch(own -> own.isOfSameCall(put) && order.precedes(put, own))
                && startMillis(put) <= timeOf(expiry)
                && order.mayPrecede(put, read)
                && !mustHaveSeen(write, put)
                && !mustHaveSeen(expiry, put)
                && !(mustHaveSeen(put, write) && isComplete(put, read));
    }

    private boolean mustHaveSeen(Access other, Access write) {
        return order.knows(other, write) || hasSeen(other, write);
    }

    private boolean mayExtend(Access other, Access expiry, Access read) {
        return timeOf(other) > timeOf(expiry)
                && order.mayPrecede(other, read)
                && !order.knows(expiry, other)
                && !(order.knows(other, expiry) && startMillis(other) > timeOf(expiry) && isComplete(other, read));
    }

    /// A plain `SET` learns what its replica lacked only in its second round, and until then it is concurrent with
    /// those earlier writes. Programs, increments, expiries and puts of elements read a quorum first.
    private boolean isComplete(Access write, Access read) {
        return !isPlainSet(write) || order.precedes(write, read);
    }

    /// Returns whether the access is the value or the expiry time of a `SET` that does not use the engine.
    private boolean isPlainSet(Access write) {
        return !write.call().isExecuted()
                && write.cell().element() == null
                && replacements.stream().anyMatch(write::isOfSameCall);
    }

    private static boolean isCertain(Access access) {
        return !(access.action() instanceof Action.Put(_, var isPut) && !isPut)
                && !(access.action() instanceof Action.Remove(var isRemoved) && !isRemoved);
    }

    private static long timeOf(Access expiry) {
        return ((Action.Expire) expiry.action()).atMillis();
    }

    private static boolean isOwn(Access expiry) {
        return ((Action.Expire) expiry.action()).isOwn();
    }

    private static long startMillis(Access access) {
        return World.wallMillis(access.call().startNanos());
    }

    private static long endMillis(Access access) {
        return World.wallMillis(access.call().endNanos());
    }
}
